"""Declares kabar_outbox to Django, so that TransactionTestCase can empty it."""

from django.db import models


class NoRows(models.Manager):
    """Keeps the rows out of dumpdata: they contain reset links, and loading them elsewhere would send them again."""

    def get_queryset(self) -> models.QuerySet:
        return super().get_queryset().none()


class OutboxRow(models.Model):
    """Not for queries. It is unmanaged until a test sends an email, so that `manage.py flush` keeps unsent emails."""

    id = models.BigAutoField(primary_key=True)

    no_rows = NoRows()

    class Meta:
        managed = False
        db_table = "kabar_outbox"
        base_manager_name = "no_rows"
        default_permissions = ()

    def __str__(self) -> str:
        return f"Row {self.id}"
