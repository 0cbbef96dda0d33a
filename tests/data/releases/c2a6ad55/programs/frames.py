"""DataFrames, text labels, named graphs and the table of coefficients, through gossip.run."""

import json

import gossip
import networkx
import pandas

names = ["bern", "graz", "oslo"]
rows = pandas.concat([pandas.read_csv(f"data/sites/{name}.csv").assign(site=name) for name in names])
problem = {"loss": "logistic", "bias": True, "standardise": True, "reference": ["ward=north"]}
then = json.load(open("stored/newton/model.json"))["outputs"][0]
for data in (
    {"data": rows[["site", "age", "dose", "ward", "sick"]], "target": "sick", "client-column": "site"},
    {"data": (rows[["age", "dose", "ward"]], rows["sick"])},
):
    run = gossip.run({"problem": {**problem, **data}, "graph": networkx.path_graph(names), "method": "newton"}, out="again/frames")
    now = run.model["outputs"][0]
    for part in ("coefficients", "standard_errors"):
        assert abs(now[part]["ward=south"] - then[part]["ward=south"]) < 1e-5, f"differs: {part} were {then[part]}, and are {now[part]}"
