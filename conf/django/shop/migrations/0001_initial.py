from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True
    operations = (
        migrations.CreateModel("Order", [("number", models.IntegerField(primary_key=True, serialize=False))]),
        migrations.CreateModel(
            "Receipt", [("order", models.OneToOneField("shop.order", models.CASCADE, primary_key=True, serialize=False))]
        ),
    )
