"""What mypy must infer and refuse of tasks. It reports an `ignore` that is not needed."""

from ftqueue import Job, Tasks

tasks = Tasks()


@tasks.task(queue="mail")
def send(order: int) -> str:
    return str(order)


@tasks.task
async def count(word: str) -> int:
    return len(word)


def use() -> None:
    text: Job[str] = send.using(delay=60).enqueue(7)
    number: int = count.enqueue(word="a").result(wait=30)
    send.enqueue("7")  # type: ignore[arg-type]
    send.enqueue()  # type: ignore[call-arg]
    number = text.result()  # type: ignore[assignment]
    print(number)
