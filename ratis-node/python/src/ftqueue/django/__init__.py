"""FTQueue as a backend of `django.tasks`, for Django 6. This package is also the app that has the worker and the migration."""

from ._backend import Backend
from ._current_item import current_item
from ._limits import limits
from ._once import once
from ._push_options import using

__all__ = ["Backend", "current_item", "limits", "once", "using"]
