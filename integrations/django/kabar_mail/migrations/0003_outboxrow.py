"""Records the model of the existing table, without a change to the database."""

from django.db import migrations, models
from django.db.models.functions import Now

MODEL = migrations.CreateModel(
    name="OutboxRow",
    fields=[
        ("id", models.BigAutoField(primary_key=True, serialize=False)),
        ("type", models.TextField()),
        ("payload", models.TextField()),
        ("created_at", models.DateTimeField(db_default=Now())),
        ("status", models.CharField(max_length=7, db_default="waiting")),
        ("error", models.TextField(null=True)),
        ("outcome", models.TextField(null=True)),
        ("reference_digest", models.CharField(max_length=64, null=True)),
    ],
    options={"db_table": "kabar_outbox", "base_manager_name": "no_rows", "default_permissions": ()},
    managers=[("no_rows", models.Manager())],
)


class Migration(migrations.Migration):
    dependencies = (("kabar_mail", "0002_reference_digest"),)
    operations = (migrations.SeparateDatabaseAndState(state_operations=[MODEL]),)
