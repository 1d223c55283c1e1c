"""One tenant floods a queue while three others push now and then. Writes a page with each tenant's wait, without and with --fair.

Usage: python3 tenants.py [PAGE, default: tenants.html]. See jobs/tenants.md in the manual.
"""

import statistics
import sys
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import ftqueue

COLOURS = {"acme": "#8a8f98", "bob": "#0072b2", "cat": "#d55e00", "dan": "#009e73"}
FLOODER, *QUIET = COLOURS
WORKERS, JOB_SECONDS = 8, 0.02


def measure(client, fair, flood, rounds):
    """Returns the tenant, the second of the push and the seconds of waiting of each job, in the order of their starts."""
    queue, jobs, finished = f"tenants-{uuid.uuid4().hex[:8]}", [], threading.Event()
    client.create(queue)
    start = time.monotonic()

    def push(tenant, count=1):
        # A queue that is not fair would run the jobs of a group one at a time, so it gets no groups.
        client.push(queue, *[f"{tenant} {time.monotonic() - start}"] * count, group=tenant if fair else None)

    def run(item):
        tenant, pushed = item.text.split()
        jobs.append((tenant, float(pushed), time.monotonic() - start - float(pushed)))
        time.sleep(JOB_SECONDS)
        if len(jobs) >= flood + rounds * len(QUIET):
            finished.set()

    try:
        client.configure(queue, fair=fair)
        push(FLOODER, flood)
        push(QUIET[0])
        with ThreadPoolExecutor(1) as thread:
            worker = thread.submit(client.work, queue, run, parallel=WORKERS, stop=finished)
            try:
                for tenant in (QUIET * rounds)[1:]:
                    time.sleep(0.05)
                    push(tenant)
                worker.result()
            finally:
                finished.set()
    finally:
        client.destroy(queue)
    return jobs


def panel(title, jobs, longest):
    """Returns a chart with one dot for each job, and a table with one row for each tenant."""
    end = max(pushed + wait for _, pushed, wait in jobs)
    marks = "".join(
        f'<path d="M50 {y}H440" stroke="#8884"/><text x="44" y="{y + 4}" text-anchor="end">{longest * part:.1f} s</text>'
        for part, y in ((0, 220), (0.5, 115), (1, 10))
    )
    dots = "".join(
        f'<circle cx="{56 + 378 * (pushed + wait) / end:.1f}" cy="{220 - 210 * wait / longest:.1f}" '
        f'r="{1.5 if tenant == FLOODER else 3.5}" fill="{COLOURS[tenant]}"/>'
        for tenant, pushed, wait in sorted(jobs, key=lambda job: job[0] != FLOODER)
    )
    rows = ""
    for tenant, colour in COLOURS.items():
        waits = [wait * 1000 for name, _, wait in jobs if name == tenant]
        rows += f'<tr><th><span style="color:{colour}">●</span> {tenant}<td>{len(waits):,}'
        rows += f"<td>{statistics.median(waits):,.0f} ms<td>{max(waits):,.0f} ms"
    return f"""<section><h2>{title}</h2>
<svg viewBox="0 0 450 250" role="img" aria-label="The wait of each job, by the time of its start">{marks}{dots}
<text x="50" y="242">0 s</text><text x="245" y="242" text-anchor="middle">start of the job</text>
<text x="440" y="242" text-anchor="end">{end:.1f} s</text></svg>
<table><tr><th>tenant<td>jobs<td>median wait<td>longest wait{rows}</table></section>"""


def page(plain, fair):
    longest = max(wait for _, _, wait in plain + fair)
    return f"""<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Each tenant's wait</title><style>
html {{ color-scheme: light dark }}
body {{ font: 16px/1.5 system-ui, sans-serif; max-width: 1000px; margin: 24px auto; padding: 0 16px }}
main {{ display: flex; flex-wrap: wrap; gap: 0 40px }} section {{ flex: 1 300px }} text {{ font-size: 12px; fill: currentColor }}
table {{ width: 100%; border-collapse: collapse }} th, td {{ border-bottom: 1px solid #8884; padding: 4px 0; text-align: right }}
th {{ text-align: left; font-weight: 400 }} tr:first-child > * {{ font-weight: 600 }}
</style><h1>Each tenant's wait</h1>
<p>{FLOODER} pushes all its jobs at once, and the others push theirs one by one.
{WORKERS} workers take {JOB_SECONDS * 1000:.0f} ms for a job.
Each dot is a job, and its height is the time from its push to its start.
<main>{panel("Without --fair", plain, longest)}{panel("With --fair on", fair, longest)}</main>"""


if __name__ == "__main__":
    path = Path(sys.argv[1] if len(sys.argv) > 1 else "tenants.html")
    with ftqueue.connect() as connected:
        runs = [measure(connected, fair, flood=2000, rounds=20) for fair in (False, True)]
    path.write_text(page(*runs), encoding="utf-8")
    print(f"open {path.resolve().as_uri()}")
