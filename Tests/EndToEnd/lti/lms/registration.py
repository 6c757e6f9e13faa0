"""The platform's side of dynamic registration."""

import secrets
from urllib.parse import urlencode, urlsplit

from .launches import framed
from .listener import Request, Response
from .names import PLATFORM_CONFIGURATION, SCOPES, TOOL_CONFIGURATION
from .tool import Tool


class Registration:
    def __init__(self):
        # Brightspace sends no registration token.
        self.registration_token: str | None = "registration-" + secrets.token_hex(16)
        # Overrides for the OpenID configuration.
        self.configuration: dict = {}
        # Older versions of Canvas do not report the deployment ID until the first launch.
        self.reports_deployment = True
        self.registered: dict | None = None

    def registration_url(self, tool_url: str, in_frame: bool = False) -> str:
        """What the administrator's browser opens after they have entered the tool's address."""
        fields = {"openid_configuration": f"{self.issuer_host.address}/openid-configuration"}
        if self.registration_token:
            fields["registration_token"] = self.registration_token
        url = tool_url + ("&" if "?" in tool_url else "?") + urlencode(fields)
        return f"{self.site.address}/register?{urlencode({'url': url})}" if in_frame else url

    def registration_routes(self) -> dict:
        return {
            "GET /register": lambda request: framed(request.query["url"]),
            "GET /openid-configuration": self.show_configuration,
            "POST /registrations": self.register,
        }

    def show_configuration(self, request: Request) -> Response:
        messages = [
            {"type": "LtiResourceLinkRequest"},
            {"type": "LtiDeepLinkingRequest", "placements": self.placements},
        ]
        return Response(
            {
                "issuer": self.issuer,
                "authorization_endpoint": self.auth_url,
                "token_endpoint": self.token_url,
                "jwks_uri": self.jwks_url,
                "registration_endpoint": f"{self.site.address}/registrations",
                "token_endpoint_auth_methods_supported": ["private_key_jwt"],
                "scopes_supported": ["openid", *sorted(SCOPES)],
                "id_token_signing_alg_values_supported": ["RS256"],
                "response_types_supported": ["id_token"],
                "claims_supported": ["sub", "iss", "name", "given_name", "family_name", "email"],
                PLATFORM_CONFIGURATION: {
                    "product_family_code": self.name.lower(),
                    "version": "1",
                    "messages_supported": messages,
                },
                **self.configuration,
            }
        )

    def register(self, request: Request) -> Response:
        expected = self.registration_token and f"Bearer {self.registration_token}"
        self.require(request.headers["Authorization"] == expected, "wrong registration token", 401)
        self.require(request.headers.get_content_type() == "application/json", "a registration must be JSON", 415)
        fields = request.json
        tool = fields[TOOL_CONFIGURATION]
        self.require(
            fields["application_type"] == "web" and fields["client_name"], "wrong application_type or client_name"
        )
        self.require(fields["response_types"] == ["id_token"], "wrong response_types")
        self.require({"implicit", "client_credentials"} <= set(fields["grant_types"]), "wrong grant_types")
        self.require(fields["token_endpoint_auth_method"] == "private_key_jwt", "wrong token_endpoint_auth_method")
        target = urlsplit(tool["target_link_uri"])
        self.require(tool["domain"] in (target.netloc, target.hostname), "the target is not on the tool's domain")
        selection = [message for message in tool["messages"] if message["type"] == "LtiDeepLinkingRequest"]
        self.require(selection, "the tool does not offer deep linking")
        self.tool = Tool(
            fields["initiate_login_uri"],
            fields["redirect_uris"],
            fields["jwks_uri"],
            tool["target_link_uri"],
            selection[0].get("target_link_uri", tool["target_link_uri"]),
            set(fields["scope"].split()) & SCOPES,
            is_anonymous=not self.shares_names(tool),
        )
        self.registered = fields
        deployment = {"deployment_id": self.deployments[0]} if self.reports_deployment else {}
        return Response(fields | {"client_id": self.client_id, TOOL_CONFIGURATION: tool | deployment})
