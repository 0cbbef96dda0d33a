#!/usr/bin/env python3
"""Writes the example networks of this folder from the names, places and links that the Internet Topology Zoo records.

Usage: networks.py ZOO, where ZOO is a folder with the Zoo's GML files.
"""

import re
import sys
from dataclasses import dataclass
from pathlib import Path
from xml.sax.saxutils import escape

CREDIT = "Places and links: The Internet Topology Zoo (Knight, Nguyen, Falkner, Bowden and Roughan, 2011), CC BY 4.0"


@dataclass(frozen=True)
class Place:
    name: str
    latitude: str
    longitude: str


@dataclass(frozen=True)
class Network:
    name: str
    places: list[Place]
    links: list[tuple[int, int]]


def records(text: str, kind: str) -> list[dict[str, str]]:
    """The attributes of each node or each edge of a GML file."""
    bodies = re.findall(rf"\b{kind} \[(.*?)\n\s*\]", text, re.DOTALL)
    return [dict(re.findall(r'(\w+) "?([^"\n]*)', body)) for body in bodies]


def read(path: Path, name: str) -> Network:
    text = path.read_text(encoding="utf-8")
    nodes = records(text, "node")
    numbers = {node["id"]: number for number, node in enumerate(nodes)}
    places = [Place(node["label"], node["Latitude"], node["Longitude"]) for node in nodes]
    links = [(numbers[edge["source"]], numbers[edge["target"]]) for edge in records(text, "edge")]
    return Network(name, places, links)


def gml(network: Network) -> list[str]:
    lines = [f"# {CREDIT}", "graph [", f'  label "{network.name}"']
    for number, place in enumerate(network.places):
        lines.append(f'  node [ id {number} label "{place.name}" latitude {place.latitude} longitude {place.longitude} ]')
    lines += [f"  edge [ source {source} target {target} ]" for source, target in network.links]
    return [*lines, "]"]


def graphml(network: Network) -> list[str]:
    lines = ['<?xml version="1.0" encoding="utf-8"?>', f"<!-- {CREDIT} -->", '<graphml xmlns="http://graphml.graphdrawing.org/xmlns">']
    for key, kind in ("label", "string"), ("latitude", "double"), ("longitude", "double"):
        lines.append(f'  <key id="{key}" for="node" attr.name="{key}" attr.type="{kind}"/>')
    lines.append(f'  <graph id="{network.name}" edgedefault="undirected">')
    for number, place in enumerate(network.places):
        values = {"label": escape(place.name), "latitude": place.latitude, "longitude": place.longitude}
        data = "".join(f'<data key="{key}">{value}</data>' for key, value in values.items())
        lines.append(f'    <node id="{number}">{data}</node>')
    lines += [f'    <edge source="{source}" target="{target}"/>' for source, target in network.links]
    return [*lines, "  </graph>", "</graphml>"]


def main(zoo: Path) -> None:
    files = {
        "abilene.gml": gml(read(zoo / "Abilene.gml", "Abilene")),
        "geant2010.gml": gml(read(zoo / "Geant2010.gml", "Geant2010")),
        "nsfnet.graphml": graphml(read(zoo / "Nsfnet.gml", "NSFNET")),
    }
    for name, lines in files.items():
        Path(__file__).with_name(name).write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 2 or not Path(sys.argv[1], "Abilene.gml").is_file():
        print("error: expected one argument, a folder with the GML files of the Internet Topology Zoo", file=sys.stderr)
        sys.exit(2)
    main(Path(sys.argv[1]))
