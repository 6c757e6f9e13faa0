"""JSON Web Tokens with the `cryptography` package, independently of the program under test."""

import base64
import functools
import hmac
import json
import secrets

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def decode(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def read(token: str) -> tuple[dict, dict]:
    """The header and the claims, unverified."""
    header, claims, _ = token.split(".")
    return json.loads(decode(header)), json.loads(decode(claims))


def verify(token: str, keys: list[dict]) -> dict:
    """Returns the claims, or raises ValueError."""
    header, claims = read(token)
    key = next((key for key in keys if key.get("kid") == header.get("kid")), None)
    if not key or (header.get("alg"), key.get("alg"), key.get("use")) != ("RS256", "RS256", "sig"):
        raise ValueError("no signing key with this kid and algorithm")
    public = rsa.RSAPublicNumbers(*(int.from_bytes(decode(key[name])) for name in "en")).public_key()
    message, signature = token.rsplit(".", 1)
    try:
        public.verify(decode(signature), message.encode(), padding.PKCS1v15(), hashes.SHA256())
    except InvalidSignature:
        raise ValueError("wrong signature") from None
    return claims


def new_private_key() -> rsa.RSAPrivateKey:
    return rsa.generate_private_key(65537, 2048)


# Generating a key is slow, so every platform starts with this one, under a key ID of its own.
shared_private_key = functools.cache(new_private_key)


class Key:
    def __init__(self, kid: str | None = None, private: rsa.RSAPrivateKey | None = None):
        self.kid, self.private = kid or secrets.token_hex(8), private or new_private_key()

    @property
    def jwk(self) -> dict:
        modulus = self.private.public_key().public_numbers().n.to_bytes(256)
        return {"kty": "RSA", "alg": "RS256", "use": "sig", "kid": self.kid, "n": encode(modulus), "e": "AQAB"}

    def sign(self, claims: dict, algorithm: str = "RS256") -> str:
        """HS256 uses the public key as its secret, and `none` has no signature: a tool must refuse both."""
        header = {"typ": "JWT", "alg": algorithm, "kid": self.kid}
        message = ".".join(encode(json.dumps(part).encode()) for part in (header, claims)).encode()
        if algorithm == "none":
            signature = b""
        elif algorithm == "HS256":
            form = serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
            signature = hmac.digest(self.private.public_key().public_bytes(*form), message, "sha256")
        else:
            digest = {"RS256": hashes.SHA256, "RS512": hashes.SHA512}[algorithm]()
            signature = self.private.sign(message, padding.PKCS1v15(), digest)
        return f"{message.decode()}.{encode(signature)}"
