"""A tool as a platform knows it."""

from dataclasses import dataclass, field

from .names import SCOPES


@dataclass
class Tool:
    """The settings that an administrator has entered, or that the tool has registered."""
    login_url: str
    redirect_urls: list[str]
    jwks_url: str
    launch_url: str
    deep_linking_url: str
    scopes: set[str] = field(default_factory=lambda: set(SCOPES))
    # Whether launches and the roster leave out names and e-mail addresses.
    is_anonymous: bool = False

    @staticmethod
    def at(url: str) -> "Tool":
        launch = f"{url}/lti/launch"
        return Tool(f"{url}/lti/login", [launch], f"{url}/lti/jwks", launch, f"{launch}?select=labs")
