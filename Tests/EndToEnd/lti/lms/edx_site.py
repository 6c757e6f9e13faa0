"""Serves the LTI code of Open edX, the package lti-consumer-xblock, without the rest of Open edX.

Usage: edx_site.py DATABASE. It prints its address, and runs until its standard input is closed.
"""

import sys
import threading
from socketserver import ThreadingMixIn
from types import SimpleNamespace
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer

import django
from django.conf import settings

COURSE = "course-v1:U+DB+2027"
BLOCK = "block-v1:U+DB+2027+type@lti_consumer+block@lab"
MEMBERS = {
    number: {
        "id": number,
        "username": f"u{number}",
        "name": f"Learner {number:02}",
        "email": f"u{number}@example.edu",
        "roles": ["student"],
    }
    for number in range(1, 31)
}
grades: dict[str, float] = {}
past_due = threading.Event()
urlpatterns = []


class Server(ThreadingMixIn, WSGIServer):
    daemon_threads = True


def configure(database: str, address: str):
    settings.configure(
        SECRET_KEY="test",
        ALLOWED_HOSTS=["localhost"],
        ROOT_URLCONF=__name__,
        USE_TZ=True,
        STATIC_URL="/static/",
        DATABASES={
            "default": {
                "ENGINE": "django.db.backends.sqlite3",
                "NAME": database,
                "OPTIONS": {"timeout": 60, "transaction_mode": "IMMEDIATE", "init_command": "PRAGMA synchronous = OFF"},
            }
        },
        INSTALLED_APPS=[
            "django.contrib.auth",
            "django.contrib.contenttypes",
            "django.contrib.sessions",
            "config_models",
            "lti_consumer",
        ],
        MIDDLEWARE=[
            "django.contrib.sessions.middleware.SessionMiddleware",
            "django.contrib.auth.middleware.AuthenticationMiddleware",
        ],
        TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
        USAGE_ID_PATTERN=r"(?P<usage_id>block-v1:[^/]+)",
        LMS_ROOT_URL=address,
        PLATFORM_NAME="Open edX",
        FEATURES={},
        LOGGING={"version": 1, "handlers": {"all": {"class": "logging.StreamHandler"}}, "root": {"handlers": ["all"]}},
    )
    django.setup()


def replace_the_rest_of_open_edx():
    """The package reaches courses, users and the gradebook through this one module."""
    from lti_consumer.plugin import compat

    block = SimpleNamespace(
        weight=50,
        display_name="Lab",
        has_score=True,
        is_past_due=past_due.is_set,
        accept_grades_past_due=False,
        max_score=lambda: 50,
        scope_ids=SimpleNamespace(usage_id=BLOCK),
        set_user_module_score=lambda user, share, maximum, comment: grades.update({user: share * maximum}),
    )
    compat.load_enough_xblock = compat.load_block_as_user = lambda location: block
    compat.get_user_from_external_user_id = lambda user: user
    compat.user_has_studio_write_access = lambda user, course: True
    compat.get_course_members = lambda course: {number: dict(member) for number, member in MEMBERS.items()}
    compat.batch_get_or_create_externalids = lambda users: {
        number: SimpleNamespace(external_user_id=f"u{number}") for number in MEMBERS
    }
    compat.merge_course_forum_roles = lambda course, members: members


def add_routes():
    from django.http import HttpResponse, HttpResponseRedirect, JsonResponse
    from django.urls import include, path
    from django.utils.html import format_html
    from lti_consumer import api, data, models

    models.CourseAllowPIISharingInLTIFlag.objects.create(course_id=COURSE, enabled=True)

    def launch_data(query):
        return data.Lti1p3LaunchData(
            user_id=query.get("user", "u1"),
            user_role=query.get("role", "student"),
            name=query.get("name"),
            config_id=models.LtiConfiguration.objects.get().config_id,
            resource_link_id=BLOCK,
            context_id=COURSE,
            context_title="Databases",
        )

    def install(request):
        tool = request.GET
        models.LtiConfiguration.objects.create(
            version="lti_1p3",
            config_store="CONFIG_ON_DB",
            location=BLOCK,
            lti_1p3_oidc_url=tool["login_url"],
            lti_1p3_launch_url=tool["launch_url"],
            lti_advantage_deep_linking_launch_url=tool["deep_linking_url"],
            lti_advantage_deep_linking_enabled=True,
            lti_advantage_enable_nrps=True,
            lti_1p3_passport=models.Lti1p3Passport.objects.create(lti_1p3_tool_keyset_url=tool["jwks_url"]),
        )
        return JsonResponse(api.get_lti_1p3_launch_info(launch_data({})))

    def start(request):
        launch = launch_data(request.GET)
        url = (
            api.get_lti_1p3_launch_start_url(launch, True)
            if "deep" in request.GET
            else api.get_lti_1p3_content_url(launch)
        )
        if "frame" in request.GET:
            return HttpResponse(format_html('<iframe name="tool" src="{}" width="800" height="500"></iframe>', url))
        return HttpResponseRedirect(url)

    def links(request):
        return JsonResponse([item.attributes for item in models.LtiDlContentItem.objects.all()], safe=False)

    def pass_due_date(request):
        past_due.set()
        return JsonResponse({})

    urlpatterns.extend(
        [
            path("api/", include("lti_consumer.plugin.urls")),
            path("install", install),
            path("start", start),
            path("pass-due-date", pass_due_date),
            path("links", links),
            path("grades", lambda request: JsonResponse(grades)),
            path("favicon.ico", lambda request: HttpResponse(status=204)),
        ]
    )


def main():
    from django.core.management import call_command
    from django.core.wsgi import get_wsgi_application

    server = Server(("127.0.0.1", 0), WSGIRequestHandler)
    address = f"http://localhost:{server.server_port}"
    configure(sys.argv[1], address)
    replace_the_rest_of_open_edx()
    call_command("migrate", verbosity=0, skip_checks=True)
    add_routes()
    server.set_app(get_wsgi_application())
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(address, flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
