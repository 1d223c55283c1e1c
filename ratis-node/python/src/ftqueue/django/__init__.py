"""FTQueue as a backend of `django.tasks`, for Django 6. This package is also the app that has the worker and the migration."""

from ._backend import Backend
from ._current_item import current_item
from ._limits import limits
from ._many import after_batch, after_batch_always, enqueue_many
from ._once import once
from ._push_options import using

__all__ = ["Backend", "after_batch", "after_batch_always", "current_item", "enqueue_many", "limits", "once", "using"]
