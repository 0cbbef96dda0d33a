"""Tries an installed Gossip on any system: the quickstart, a study of three sites with keys and, with --join, a joined loop.

Usage: python smoke.py [--join] COMMAND...

COMMAND starts the program, such as `gossip` or the path of one. Everything runs in an empty temporary folder, and on loopback.
The script needs only Python's own library. --join needs numpy and PyTorch in the Python that runs it.
"""

import argparse
import json
import math
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

SITES = ("bern", "graz", "oslo")
PATIENCE = 900  # seconds, after which a command counts as hung

# Each peer sees only one of the two inputs, so none could learn both weights alone.
LOOP = """
import json, os, pathlib
import gossip, torch

own = int(os.environ["GOSSIP_REPLICA"])
torch.manual_seed(own)
model = torch.nn.Linear(2, 1, bias=False)
optimizer = torch.optim.SGD(model.parameters(), lr=0.02)
with gossip.join(model, optimizer) as peer:
    while peer.steps < 1500:
        inputs = torch.zeros(32, 2)
        inputs[:, own] = torch.randn(32)
        optimizer.zero_grad()
        torch.nn.functional.mse_loss(model(inputs)[:, 0], inputs @ torch.tensor([2.0, -3.0])).backward()
        optimizer.step()
pathlib.Path(f"weights-{own}.json").write_text(json.dumps(model.weight[0].tolist()), encoding="utf-8")
"""


class Gossip:
    """Runs the program in one folder, and ends the script when a command fails."""

    def __init__(self, command, folder):
        self.command, self.folder = command, folder
        self.variables = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
        self.variables["PATH"] = os.pathsep.join([os.path.dirname(sys.executable), os.environ["PATH"]])

    def run(self, *arguments):
        return self.run_together([arguments])[0]

    def run_together(self, commands):
        """Starts all commands at once, and returns the output of each."""
        with ExitStack() as cleanup:
            started = [self._start(arguments, cleanup) for arguments in commands]
            return [self._finish(*process) for process in started]

    def read(self, file):
        return json.loads((self.folder / file).read_text(encoding="utf-8"))

    def _start(self, arguments, cleanup):
        output, errors = (cleanup.enter_context(tempfile.TemporaryFile()) for _ in range(2))
        command = [*self.command, *arguments]
        process = subprocess.Popen(command, cwd=self.folder, env=self.variables, stdin=subprocess.DEVNULL, stdout=output, stderr=errors)
        cleanup.callback(process.wait)
        cleanup.callback(process.kill)
        return process, output, errors

    def _finish(self, process, output, errors):
        try:
            code = process.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            code = "none in time"
        output.seek(0)
        errors.seek(0)
        printed = output.read().decode("utf-8")
        check(code == 0, f"{' '.join(process.args)} ended with code {code}\n{printed}{errors.read().decode('utf-8', 'replace')}")
        return printed


def check(holds, fault):
    if not holds:
        sys.exit(f"FAILED: {fault}")


def quickstart(gossip):
    gossip.run("run", "examples/quickstart.yaml", "--out", "quickstart")
    summary = gossip.read("quickstart/summary.json")
    error = summary["relative_squared_distance"]
    check(error <= 1e-8, f"the quickstart ended at the error {error}")
    check((gossip.folder / "quickstart/report.html").is_file(), "the quickstart wrote no report")
    return f"{summary['outcome']}, digest {summary['digest']}"


def three_sites(gossip):
    members = [gossip.run("key", site).strip() for site in SITES]
    (gossip.folder / "members.txt").write_text("\n".join(members) + "\n", encoding="utf-8")
    port = free_port()
    gossip.run("invite", "examples/sites/run.yaml", "--seeds", f"127.0.0.1:{port}", "--members", "members.txt", "--out", "study.gossip")

    def join(site):
        way = ["--port", str(port)] if site == SITES[0] else ["--outbound-only"]
        return ["join", "study.gossip", "--data", f"examples/sites/tables/{site}.csv", "--key", f"{site}.key", "--out", site, *way]

    gossip.run_together([join(site) for site in SITES])
    gossip.run("run", "examples/sites/run.yaml", "--out", "pooled")

    models = [gossip.read(f"{site}/model.json") for site in SITES]
    check(all(model == models[0] for model in models), "the sites have different models")
    found, pooled = models[0]["outputs"][0], gossip.read("pooled/model.json")["outputs"][0]
    for kind in ("coefficients", "standard_errors"):
        for column, value in pooled[kind].items():
            check(math.isclose(found[kind][column], value, rel_tol=1e-5), f"{kind} of {column}: {found[kind][column]}, pooled {value}")
    # R's glm gives this number for the pooled table.
    check(abs(found["coefficients"]["mean_texture"] + 0.38473) < 1e-5, f"the coefficients are not those of R: {found['coefficients']}")
    return "all have the fit of the pooled table"


def joined_loop(gossip):
    (gossip.folder / "loop.py").write_text(LOOP, encoding="utf-8")
    gossip.run("launch", "--processes", "2", "loop.py")
    first, second = (gossip.read(f"weights-{peer}.json") for peer in range(2))
    check(first == second, f"the peers have different weights: {first} and {second}")
    check(math.dist(first, [2, -3]) < 0.1, f"the weights are {first}, and not [2, -3]")
    return "two peers have learnt each other's weight"


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--join", action="store_true", help="also train a PyTorch loop with two peers")
    parser.add_argument("command", nargs=argparse.REMAINDER, help="what starts the installed program")
    options = parser.parse_args()
    program = shutil.which(options.command[0]) if options.command else None
    if program is None:
        parser.error(f"found {options.command}, expected the command of an installed gossip")

    with tempfile.TemporaryDirectory(prefix="gossip-smoke-") as folder:
        gossip = Gossip([os.path.abspath(program), *options.command[1:]], Path(folder))
        gossip.run("examples")
        for step in [quickstart, three_sites, *([joined_loop] if options.join else [])]:
            print(f"{step.__name__}: {step(gossip)}", flush=True)


if __name__ == "__main__":
    main()
