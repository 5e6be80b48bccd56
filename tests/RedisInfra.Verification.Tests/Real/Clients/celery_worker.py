"""A Celery worker with the configuration that the CLI prints, and a thread that sends it numbers to print."""
import os
import threading
import time

from celery import Celery

from redis_py import primary, report

app = Celery(worker_redirect_stdouts=False)
app.config_from_object("celeryconfig")


@app.task(name="show")
def show(number):
    report("worker", number)


def send():
    while True:
        try:
            show.delay(primary.incr("counter"))
        except Exception as error:
            os.write(2, f"sender: {error}\n".encode())
        time.sleep(0.2)


threading.Thread(target=send, daemon=True).start()
app.worker_main(["--quiet", "worker", "--pool=solo"])
