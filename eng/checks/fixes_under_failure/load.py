"""Calls a program ten times a second while a server fails, and compares the calls with a claim."""
import asyncio
import collections
import concurrent.futures
import contextlib
import subprocess
import threading
import time

from . import claims
from .fixes import shorten_failure
from .network import NetworkRun
from .processes import LOOPBACK, OK, SetupError

CALLS_PER_SECOND, HEALTHY_SECONDS, PATIENCE_SECONDS, MAX_LAG_SECONDS = 10, 5, 120, 3
INTERRUPTED = threading.Event()
STARTING = threading.Semaphore(2)  # A server that starts takes CPU time from the runs that are measuring.

Call = collections.namedtuple("Call", "start seconds response")


def pause(seconds):
    if INTERRUPTED.wait(seconds):
        raise SetupError("interrupted")


async def read_response(port):
    reader, writer = await asyncio.open_connection(LOOPBACK, port)
    with contextlib.closing(writer):
        writer.write(b"GET /run HTTP/1.0\r\n\r\n")
        body = (await reader.read()).decode().partition("\r\n\r\n")[2]
        return body.partition("\n")[0]


async def make_call(port):
    start = time.monotonic()
    try:
        response = await asyncio.wait_for(read_response(port), PATIENCE_SECONDS)
    except TimeoutError:
        response = f"no response in {PATIENCE_SECONDS} s"
    except ConnectionError as error:
        response = f"no connection: {error}"
    return Call(start, time.monotonic() - start, response)


async def make_calls(port, stopped):
    """Starts each call on time, even if earlier calls have not returned."""
    calls, due = [], time.monotonic()
    while not stopped.is_set():
        calls.append(asyncio.create_task(make_call(port)))
        due += 1 / CALLS_PER_SECOND
        await asyncio.sleep(due - time.monotonic())
        if time.monotonic() - due > MAX_LAG_SECONDS:
            raise SetupError("the machine is too busy to keep the call rate; reduce --jobs")
    return await asyncio.gather(*calls)


def end_outage(topology, failure):
    if not topology.restart:
        topology.fail_over()
    elif failure == "silent":
        topology.victim.resume()
    else:
        topology.restart()


def play_outage(run, claim, failure):
    """Returns the calls, and the time at which the outage ended."""
    with STARTING:
        topology = claim.topology(run)
    fail = topology.victim.freeze if failure == "silent" else topology.victim.kill
    if claim.at_startup:
        fail()
        run.launch_program(run.settings)
    else:
        run.launch_program(run.settings)
        run.request_until_ok()
        run.require_ok()
    stopped = threading.Event()
    run.callback(stopped.set)
    calls = run.background.submit(asyncio.run, make_calls(run.port, stopped))
    if not claim.at_startup:
        pause(HEALTHY_SECONDS)
        fail()
    pause(claim.outage)
    end_outage(topology, failure)
    end = time.monotonic()
    pause((claim.recovery or 0) + claim.watch)
    stopped.set()
    if run.program.has_exited():
        raise SetupError(f"the program exited with {run.program.child.returncode}:\n{run.program.read_log()[-2000:]}")
    return calls.result(), end


def compare_calls(claim, calls, end):
    failed = [call for call in calls if call.response != OK]
    longest = max(call.seconds for call in calls)
    longest_at_end = max(call.seconds for call in calls[-claim.watch * CALLS_PER_SECOND:])
    has_passed = claim.wait is None or longest <= claim.wait
    description = f"{len(failed)} of {len(calls)} calls failed, longest call {longest:.1f} s ({longest_at_end:.1f} s at the end)"
    if failed:
        recovery = failed[-1].start - end
        has_passed = has_passed and claim.recovery is not None and recovery <= claim.recovery
        [(reason, count)] = collections.Counter(shorten_failure(call.response) for call in failed).most_common(1)
        description += f", last failed call at {recovery:+.1f} s, {count} with '{reason}'"
    return has_passed, description


def check_claim(name, failure, examples, fixed):
    claim = claims.ALL[name]
    try:
        with NetworkRun(examples if name in claims.EXAMPLES else fixed, claim.program, examples) as run:
            has_passed, description = compare_calls(claim, *play_outage(run, claim, failure))
    except (SetupError, OSError, subprocess.TimeoutExpired) as error:
        has_passed, description = False, f"could not run: {error}"
    return has_passed, f"{claim.rule} {name}, {failure}: {description}"


def check_claims(names, examples, fixed, jobs):
    pool = concurrent.futures.ThreadPoolExecutor(jobs)
    try:
        runs = [pool.submit(check_claim, name, failure, examples, fixed) for name in names for failure in ("refused", "silent")]
        for run in concurrent.futures.as_completed(runs):
            yield run.result()
    finally:
        INTERRUPTED.set()
        pool.shutdown(cancel_futures=True)
