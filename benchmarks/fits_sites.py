"""Fits a table at eight real sites whose links take 50 ms each way, and prints the seconds from the last join to the last result.

Usage, as root on Linux: unshare --net python3 benchmarks/fits_sites.py GOSSIP TABLE.csv [key=value ...]
The table has the target y, and its last column is the site, 0 to 7.
"""

import os
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

import slow_links

SITES = 8
EXPERIMENT = """
name: study
purpose: paper
problem: { data: tables, target: y, drop: site, loss: logistic, l2: 3.07e-5, standardise: true, bias: true, free-intercept: true }
graph: ring:8
method: newton
"""


def join(gossip: str, site: int, lines: list[str], cleanup: ExitStack) -> subprocess.Popen[bytes]:
    Path(f"site{site}.csv").write_text("\n".join([lines[0], *(line for line in lines if line.endswith(f",{site}"))]) + "\n")
    command = f"join study.gossip --data site{site}.csv --name site{site} --out out{site} --port 4053".split()
    with open(f"site{site}.log", "w") as log:
        process = subprocess.Popen([*slow_links.inside(site), gossip, *command], stdout=log, stderr=log)
    cleanup.callback(process.kill)
    return process


def main() -> None:
    gossip, lines = str(Path(sys.argv[1]).resolve()), Path(sys.argv[2]).read_text().splitlines()
    with ExitStack() as cleanup:
        os.chdir(cleanup.enter_context(tempfile.TemporaryDirectory()))
        Path("run.yaml").write_text(EXPERIMENT)
        changes = [f"--set={change}" for change in sys.argv[3:]]
        subprocess.run(
            [gossip, "invite", "run.yaml", "--seeds", f"{slow_links.address(0)}:4053", *changes], check=True, stdout=subprocess.DEVNULL
        )
        cleanup.enter_context(slow_links.machines(SITES, delay=0.05))
        sites = [join(gossip, site, lines, cleanup) for site in range(SITES - 1)]
        while "7 of 8 sites" not in Path("site0.log").read_text() and all(site.poll() is None for site in sites):
            time.sleep(0.2)
        joined = time.monotonic()
        sites.append(join(gossip, SITES - 1, lines, cleanup))
        for site, process in enumerate(sites):
            if process.wait() != 0:
                sys.exit(Path(f"site{site}.log").read_text())
        seconds, used = time.monotonic() - joined, os.times()
        print(next(line for line in Path("site7.log").read_text().splitlines() if line.startswith("study: reached")))
        models = {Path(f"out{site}/model.json").read_text() for site in range(SITES)}
        print(f"{seconds:.0f} s from the last join; {len(models)} different model file")
        print(f"CPU of all sites since their start: {used.children_user + used.children_system:.0f} s; load {os.getloadavg()[0]:.1f}")


if __name__ == "__main__":
    main()
