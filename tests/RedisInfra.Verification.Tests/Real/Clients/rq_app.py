"""An RQ worker on the connection code that the CLI prints, and a process that sends it numbers to print, directly and through the scheduler."""
import datetime
import os
import time

import redis
import rq
from rq_connection import Worker, connect


def show(part, number):
    os.write(1, f"{part} {number}\n".encode())


def produce(queue):
    # The test keeps the worker idle at first. Later a backlog would only delay it.
    if not queue.connection.exists("counter") or queue.count > 0:
        return
    number = queue.connection.incr("counter")
    queue.enqueue("rq_app.show", "worker", number)
    queue.enqueue_in(datetime.timedelta(0), "rq_app.show", "scheduler", number)
    show("producer", number)


def keep_producing():
    queue = rq.Queue("mail", connection=connect())
    while True:
        try:
            produce(queue)
        except redis.RedisError as error:
            os.write(2, f"producer: {error}\n".encode())
        time.sleep(1)


if __name__ == "__main__":
    if os.fork() == 0:
        keep_producing()
    Worker(["mail"]).work(logging_level="WARNING", with_scheduler=True)
