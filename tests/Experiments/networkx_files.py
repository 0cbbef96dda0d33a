"""Writes seeded graphs in every format of NetworkX: python3 networkx_files.py FOLDER COUNT.

Each graph gets a folder with its files, its rows, and the nodes and links that a reader must find.
"""

import json
import math
import random
import sys
import warnings
from pathlib import Path

import networkx as nx

CITIES = ["Paris,+France", "Köln", "Austin,TX,US", "Oslo", "Rome;IT", "O'Hare", "Lima,PE", "A&B", "Kyiv"]


def names_of(seed: int, count: int, draw: random.Random) -> list:
    """Shuffled numbers from 0, numbers with gaps, names with commas, or names with commas and blanks."""
    pools = [range(count), range(1, 200), CITIES, [city.replace(",", ", ") for city in CITIES]]
    return draw.sample(pools[seed % 4], count)


def write_formats(graph: nx.Graph, folder: Path) -> None:
    """A file's name tells what its format keeps: all columns, only the latency, or no numbers."""
    delimiter = "\t" if any(" " in str(node) for node in graph) else " "
    nx.write_graphml(graph, str(folder / "all.graphml"))
    nx.write_gml(graph, str(folder / "all.gml"))
    nx.write_gexf(graph, str(folder / "all.gexf"))
    nx.write_multiline_adjlist(graph, str(folder / "all.adjlist"), delimiter=delimiter)
    nx.write_edgelist(graph, str(folder / "all.edges"), delimiter=delimiter)
    nx.write_edgelist(graph, str(folder / "latency.edges"), delimiter=delimiter, data=["latency"])
    nx.write_adjlist(graph, str(folder / "none.adjlist"), delimiter=delimiter)
    (folder / "all.json").write_text(json.dumps(nx.node_link_data(graph)))
    nx.to_pandas_edgelist(graph).to_csv(folder / "all.edges.csv", index=False)
    nx.to_pandas_adjacency(graph).to_csv(folder / "none.csv")
    # NetworkX writes only texts as attributes of Pajek.
    for _, _, cells in graph.edges(data=True):
        cells.update({key: str(value) for key, value in cells.items()})
    nx.write_pajek(graph, str(folder / "all.net"))


def write_case(seed: int, folder: Path) -> None:
    """By its seed, a graph has plain numbers or units, and one link whose cells are whole, absent or NaN."""
    draw = random.Random(seed)
    names = names_of(seed, draw.randint(5, 9), draw)
    shape = nx.connected_watts_strogatz_graph(len(names), 4, 0.5, seed=seed)
    links = [[names[i], names[j], draw.randint(1, 400) / 4, draw.randint(1, 80) * 125] for i, j in shape.edges]
    draw.shuffle(links)
    graph = nx.Graph()
    graph.add_nodes_from(names)
    for i, j, ms, mbps in links:
        if seed // 4 % 2:
            latency = draw.choice([f"{ms} ms", f"{ms}ms", f"{1000 * ms} us"])
            bandwidth = draw.choice([f"{mbps} Mbit", f"{mbps / 1000} Gbits/sec", f"{mbps / 8} MB/s"])
            graph.add_edge(i, j, latency=latency, bandwidth=bandwidth)
        else:
            graph.add_edge(i, j, latency=ms, bandwidth_mbps=float(mbps))
    if seed % 3:
        cells = graph.edges[links[0][:2]]
        cells.update(dict.fromkeys(cells, "NA" if seed // 4 % 2 else math.nan))
        if seed % 3 == 1:
            cells.clear()
        links[0][2:] = max(link[2] for link in links[1:]), min(link[3] for link in links[1:])
    (folder / "graphs").mkdir(parents=True)
    write_formats(graph, folder / "graphs")
    order = sorted(names) if isinstance(names[0], int) else names
    texts = {
        "nodes.txt": map(str, order),
        "links.tsv": ("\t".join(map(str, link)) for link in links),
        "rows.csv": ["site,x,y", *(f'"{name}",{1 + draw.random()},{10 * k}' for k, name in enumerate(order) for _ in range(2))],
    }
    for file, lines in texts.items():
        (folder / file).write_text("\n".join(lines), encoding="utf-8")


warnings.simplefilter("ignore", FutureWarning)
for case in range(int(sys.argv[2])):
    write_case(case, Path(sys.argv[1]) / str(case))
