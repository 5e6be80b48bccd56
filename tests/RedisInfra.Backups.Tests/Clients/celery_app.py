"""A Celery worker with default settings, and a thread that sends it numbers to print."""
import itertools
import os
import threading
import time

from celery import Celery

app = Celery(broker=os.environ["REDIS_URL"], worker_redirect_stdouts=False)


@app.task(name="show")
def show(number):
    os.write(1, f"jobs {number}\n".encode())


def send():
    for number in itertools.count(1):
        show.delay(number)
        time.sleep(0.2)


threading.Thread(target=send, daemon=True).start()
app.worker_main(["--quiet", "worker", "--pool=solo", "--without-mingle"])
