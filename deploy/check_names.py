"""Fails unless every package in a folder has a name that is free, or ours: check_names.py FOLDER NUGET_USER OWNER/REPOSITORY

A name on NuGet is ours if the user owns it. A name on PyPI is ours if this repository has published its latest release.
"""

import argparse
import json
import re
import sys
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any


def read(address: str) -> Any:
    """The JSON at an address; None where there is none."""
    try:
        with urllib.request.urlopen(address, timeout=60) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return None
        raise


def is_ours_on_nuget(index: str, name: str, user: str) -> bool:
    services = {service["@type"]: service["@id"].rstrip("/") for service in read(index)["resources"]}
    # Unlisted packages keep their names too, but only this service knows them.
    if read(f"{services['PackageBaseAddress/3.0.0']}/{name.lower()}/index.json") is None:
        return True
    found = read(f"{services['SearchQueryService']}?q=packageid:{name}&prerelease=true&semVerLevel=2.0.0")["data"]
    return any(owner.lower() == user.lower() for package in found for owner in package["owners"])


def is_ours_on_pypi(site: str, name: str, repository: str) -> bool:
    project = read(f"{site}/pypi/{name}/json")
    if project is None:
        return True
    proofs = [read(f"{site}/integrity/{name}/{project['info']['version']}/{file['filename']}/provenance") for file in project["urls"]]
    return any(bundle["publisher"].get("repository") == repository for proof in proofs if proof for bundle in proof["attestation_bundles"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("user")
    parser.add_argument("repository")
    parser.add_argument("--nuget", default="https://api.nuget.org/v3/index.json")
    parser.add_argument("--pypi", default="https://pypi.org")
    given = parser.parse_args()
    packages = sorted({re.sub(r"\.\d+\.\d+\.\d+.*", "", file.name) for file in given.folder.glob("*.nupkg")})
    wheels = sorted({file.name.split("-")[0].replace("_", "-") for file in given.folder.glob("*.whl")})
    if not packages or not wheels:
        sys.exit(f"{given.folder}: found no packages or no wheels, expected what deploy/publish.sh builds")
    taken = [f"{name} on NuGet" for name in packages if not is_ours_on_nuget(given.nuget, name, given.user)]
    taken += [f"{name} on PyPI" for name in wheels if not is_ours_on_pypi(given.pypi, name, given.repository)]
    if taken:
        sys.exit(f"these names belong to somebody else, so nothing may be published: {', '.join(taken)}")


if __name__ == "__main__":
    main()
