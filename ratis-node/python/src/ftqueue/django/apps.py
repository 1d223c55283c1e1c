"""The configuration of the app `ftqueue.django`."""

from django.apps import AppConfig


class FtqueueConfig(AppConfig):
    """Without it, the label of the app would be 'django'."""

    name = "ftqueue.django"
    label = "ftqueue"
    verbose_name = "FTQueue"
