"""What machines that are always away cost a job, for whole processes on a simulated clock. It needs the .NET SDK.

goals      tuned DADAO and lbfgs with three of sixteen machines away, against their goals
crossover  the seconds of both methods and of newton against the number of absent machines, as a table and a picture
"""

import argparse
import itertools
import math
import os
import statistics
from pathlib import Path

from pool import simulated

METHODS = {
    "dadao": ("tuned DADAO", "#0b6bcb"),
    "lbfgs": ("lbfgs", "#c2410c"),
    "unwhitened": ("unwhitened lbfgs", "#a16207"),
    "newton": ("newton", "#15803d"),
}
LEFT, RIGHT, TOP, BOTTOM = 64, 520, 20, 300

Curves = dict[str, dict[int, float]]


def play(job: str) -> float:
    """The seconds of one job. Several large ones would exceed the time that a test may take."""
    os.environ["GOSSIP_JOB"] = job
    return simulated("Rolling_absences.Leave_a_result")["seconds"][0]


def seconds(options: argparse.Namespace, method: str, away: int) -> float:
    """The median over the seeds, which take turns in killing and freezing."""
    mishaps = zip(range(1, options.seeds + 1), itertools.cycle(["Kill", "Freeze"]))
    return statistics.median(play(f"{method} {options.machines} {away} {mishap} {seed}") for seed, mishap in mishaps)


def draw(path: Path, curves: Curves, machines: int) -> None:
    most = max(away for curve in curves.values() for away in curve)
    decades = math.ceil(math.log10(max(time for curve in curves.values() for time in curve.values())))

    def across(away: float) -> float:
        return LEFT + (RIGHT - LEFT) * away / most

    def up(time: float) -> float:
        return BOTTOM - (BOTTOM - TOP) * math.log10(time) / decades

    def text(x: float, y: float, words: str, anchor: str = "middle", colour: str = "#1f2933") -> str:
        return f'<text x="{x:.1f}" y="{y:.1f}" text-anchor="{anchor}" fill="{colour}">{words}</text>'

    svg = [
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 350" font-family="system-ui,sans-serif" font-size="12" role="img">',
        "<title>Seconds of a job against the number of absent machines</title>",
        '<rect width="640" height="350" fill="#fff"/>',
        text((LEFT + RIGHT) / 2, BOTTOM + 40, f"machines that are away at any time, of {machines}"),
        text(LEFT, TOP - 8, "seconds", "start"),
    ]
    for time in (10**decade for decade in range(decades + 1)):
        svg += [f'<path d="M{LEFT} {up(time):.1f}H{RIGHT}" stroke="#e6ebf0"/>', text(LEFT - 8, up(time) + 4, f"{time:,}", "end")]
    svg += [text(across(away), BOTTOM + 18, str(away)) for away in next(iter(curves.values()))]
    lowest = -math.inf
    for method, curve in sorted(curves.items(), key=lambda each: -each[1][most]):
        name, colour = METHODS[method]
        points = " ".join(f"{across(away):.1f},{up(time):.1f}" for away, time in curve.items())
        lowest = max(up(curve[most]) + 4, lowest + 14)
        svg += [
            f'<polyline fill="none" stroke="{colour}" stroke-width="2" points="{points}"/>',
            text(RIGHT + 8, lowest, name, "start", colour),
        ]
    path.write_text("\n".join([*svg, "</svg>", ""]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("figure", choices=["goals", "crossover"])
    parser.add_argument("--machines", type=int, default=16)
    parser.add_argument("--away", type=int, nargs="+", default=[0, 1, 2, 3, 5])
    parser.add_argument("--seeds", type=int, default=5)
    parser.add_argument("--picture", type=Path, help="an SVG file to write")
    options = parser.parse_args()
    if options.figure == "goals":
        for name, figures in simulated("Rolling_absences.Of_three").items():
            print(f"{name}: {figures[0]:.2f}")
        return
    curves: Curves = {}
    for method, away in itertools.product(METHODS, options.away):
        time = curves.setdefault(method, {})[away] = seconds(options, method, away)
        print(f"{method}, {away} of {options.machines} away: {time:.0f} s", flush=True)
    if options.picture:
        draw(options.picture, curves, options.machines)


if __name__ == "__main__":
    main()
