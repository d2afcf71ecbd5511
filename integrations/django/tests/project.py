"""Sets up a Django project on KABAR_TEST_DATABASE_URL, with the settings of the backend's README."""

import os
import re
from pathlib import Path
from textwrap import dedent
from typing import Any
from urllib.parse import urlsplit

import django
import pymysql
from django.conf import settings

TESTS = Path(__file__).parent
LOGO = (TESTS / "logo.png").read_bytes()
PDF = b"%PDF-1.7\n\xe2\xe3\xcf\xd3\n"
DATE = "Sat, 14 Mar 2026 10:15:00 +0700"
HAS_MAILERS = django.VERSION >= (6, 1) and "WITHOUT_MAILERS" not in os.environ
IN_MEMORY = "django.core.mail.backends.locmem.EmailBackend"
SQLITE = {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
KEPT_VARIABLES = "PATH|HOME|TMPDIR|TERM|LANG|(LC_|LD_|DYLD_|SSL_CERT_|PYTHON|KABAR_TEST_).*|SHOP_(FOLDER|ORDERS|STAFF)"


def readme_block(marker: str) -> str:
    blocks = re.findall(r"(?s)```python\n(.*?) *```", (TESTS.parent / "README.md").read_text())
    return next(dedent(block) for block in blocks if marker in block)


def readme_settings() -> dict[str, Any]:
    """Uses MAILERS where Django has them, unless WITHOUT_MAILERS is set. Direct emails stay in memory."""
    code = readme_block("INSTALLED_APPS") + readme_block("EMAIL_BACKEND")
    values: dict[str, Any] = {
        "INSTALLED_APPS": ("django.contrib.contenttypes", "django.contrib.auth", "django.contrib.admin"),
    }
    if HAS_MAILERS:
        values |= {"MAILERS": {"default": {"BACKEND": IN_MEMORY}}}
        code = re.sub("(?i).*email_backend.*", "", code) + readme_block("MAILERS")
    exec(code.replace(".smtp.", ".locmem."), values)
    return {name: value for name, value in values.items() if name.isupper()}


def remove_shell_settings() -> None:
    """A variable such as PGHOSTADDR or PGSERVICE would direct the driver to another server."""
    for name in list(os.environ):
        if not re.fullmatch(KEPT_VARIABLES, name):
            del os.environ[name]


def set_up() -> None:
    remove_shell_settings()
    pymysql.install_as_MySQLdb()  # conda-forge's mysqlclient cannot log in to MariaDB
    url = urlsplit(os.environ.get("KABAR_TEST_DATABASE_URL", ""))
    if url.scheme not in ("postgresql", "mysql"):
        raise SystemExit(
            "Set KABAR_TEST_DATABASE_URL to a scratch database: postgresql://USER:PASSWORD@HOST/NAME, or mysql://..."
        )
    database = {
        "ENGINE": f"django.db.backends.{url.scheme}",
        "HOST": url.hostname,
        "PORT": url.port,
        "NAME": url.path[1:],
        "USER": url.username,
        "PASSWORD": url.password,
    }
    settings.configure(
        **readme_settings(),
        SECRET_KEY="only for tests",
        KABAR_KEY_SALT="only for tests",
        DEFAULT_FROM_EMAIL="Toko Sari <shop@shop.example>",
        DATABASES={"default": database, "orders": dict(database), "sqlite": SQLITE},
        PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"],
        ROOT_URLCONF="django.contrib.auth.urls",
        TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
    )
    django.setup()
