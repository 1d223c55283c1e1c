"""`python -m ftqueue work MODULE:tasks` runs the worker of an application's tasks."""

import logging
import sys
from argparse import ArgumentParser
from importlib import import_module

from ._tasks import _reload, _work_command
from ._worker._relaunch import Launch
from .tasks import Tasks


def _load(target: str, parser: ArgumentParser) -> Tasks:
    """An error inside the module keeps its traceback, unless it is a wrong option."""
    name, _, variable = target.partition(":")
    if not all(part.isidentifier() for part in name.split(".")) or name.endswith(".py"):
        parser.error(f"{name!r} is not the name of a module; for the file shop/jobs.py, write shop.jobs:tasks")
    try:
        module = import_module(name)
    except (TypeError, ValueError) as error:
        if not (place := _work_command.place_of_mistake(error)):
            raise
        parser.exit(1, f"error: {place}: {error}\n")
    except ModuleNotFoundError as error:
        if not f"{name}.".startswith(f"{error.name}."):
            raise
        parser.error(f"there is no module {name!r}; start the worker in its directory, or set PYTHONPATH")
    tasks = getattr(module, variable or "tasks", None)
    if not isinstance(tasks, Tasks):
        found = [f"{name}:{key}" for key, value in vars(module).items() if isinstance(value, Tasks)]
        remedy = f"write {' or '.join(found)}" if found else "it needs a line like tasks = ftqueue.Tasks()"
        parser.error(f"module {name!r} has no Tasks named {variable or 'tasks'!r}; {remedy}")
    return tasks


def _main() -> int:
    parser = ArgumentParser(prog="python -m ftqueue")
    summary = "Runs the tasks of a module until SIGTERM or Ctrl-C. The cluster is FTQ_CONTEXT, FTQ_CONNECT, or the local one."
    work = parser.add_subparsers(required=True, metavar="COMMAND").add_parser("work", help="run tasks", description=summary)
    work.add_argument("target", metavar="MODULE:tasks", help="a module, and its variable that holds the Tasks")
    _work_command.add_flags(work)
    flags, launch = parser.parse_args(), Launch()
    if flags.reload and _reload.supervise(launch):
        return 0
    tasks = _load(flags.target, work)
    # This does nothing if the module has set up logging.
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    try:
        tasks._worker().work(flags.queues or tasks.queues, _work_command.work_options(vars(flags)), launch, flags.preload)
    except _work_command.EXPLAINED as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    return 0


if __name__ == "__main__":
    sys.exit(_main())
