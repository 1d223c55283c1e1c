"""Orders, their receipts, and the account that gets their money."""

from django.db import models

PRICE_CENTS = 100


class Order(models.Model):
    #: Chosen by the customer's program, so that a repeated request places no second order.
    number = models.IntegerField(primary_key=True)


class Receipt(models.Model):
    order = models.OneToOneField(Order, models.CASCADE, primary_key=True)


class Account(models.Model):
    #: In cents. The migration creates the only row.
    balance = models.BigIntegerField(default=0)
