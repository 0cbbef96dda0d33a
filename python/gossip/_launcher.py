"""The command `gossip` of the package: starts the program that the wheel carries."""

import os
import signal
import subprocess
import sys

from . import _command


def main() -> None:
    # The scripts that the program starts get this Python, also where its environment is not activated.
    os.environ["PATH"] = os.pathsep.join([os.path.dirname(sys.executable), os.environ.get("PATH", "")])
    program = _command.program()
    if sys.platform == "win32":
        # The program hears Ctrl-C itself, and must not be killed while it saves its state.
        signal.signal(signal.SIGINT, lambda *_: None)
        sys.exit(subprocess.call([program, *sys.argv[1:]]))
    os.execv(program, [program, *sys.argv[1:]])
