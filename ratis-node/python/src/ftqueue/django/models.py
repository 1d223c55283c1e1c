"""The app has no models. With this module, Django sends `pre_migrate` also in a project that has none."""
