"""Declares kabar_outbox to Django, because flush and TransactionTestCase empty only the tables of managed models."""

from django.db import models
from django.db.models.functions import Now


class NoRows(models.Manager):
    """Keeps the rows out of dumpdata: they contain reset links, and loading them elsewhere would send them again."""

    def get_queryset(self) -> models.QuerySet:
        return super().get_queryset().none()


class OutboxRow(models.Model):
    """Not for queries. It has the columns that this package uses, for a test database without migrations."""

    id = models.BigAutoField(primary_key=True)
    type = models.TextField()
    payload = models.TextField()
    created_at = models.DateTimeField(db_default=Now())
    status = models.CharField(max_length=7, db_default="waiting")
    error = models.TextField(null=True)  # noqa: DJ001
    outcome = models.TextField(null=True)  # noqa: DJ001
    reference_digest = models.CharField(max_length=64, null=True)  # noqa: DJ001

    no_rows = NoRows()

    class Meta:
        db_table = "kabar_outbox"
        base_manager_name = "no_rows"
        default_permissions = ()

    def __str__(self) -> str:
        return f"Row {self.id}"
