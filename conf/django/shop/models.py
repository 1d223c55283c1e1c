"""Orders and their receipts."""

from django.db import models


class Order(models.Model):
    #: Chosen by the customer's program, so that a repeated request places no second order.
    number = models.IntegerField(primary_key=True)


class Receipt(models.Model):
    order = models.OneToOneField(Order, models.CASCADE, primary_key=True)
