"""Records the model of the existing table, without a change to the database."""

from django.db import migrations, models

MODEL = migrations.CreateModel(
    name="OutboxRow",
    fields=[("id", models.BigAutoField(primary_key=True, serialize=False))],
    options={"managed": False, "db_table": "kabar_outbox", "base_manager_name": "no_rows", "default_permissions": ()},
    managers=[("no_rows", models.Manager())],
)


class Migration(migrations.Migration):
    dependencies = (("kabar_mail", "0002_reference_digest"),)
    operations = (MODEL,)
