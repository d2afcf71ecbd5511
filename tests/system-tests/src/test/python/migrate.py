"""Runs the package's migration."""

from django.core.management import call_command

import project

project.set_up()
call_command("migrate", "kabar_mail")
