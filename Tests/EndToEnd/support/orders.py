"""A seeded collection to compare shard keys on."""

import datetime
import random
from typing import Any

from bson import ObjectId

START = datetime.datetime(2024, 1, 1, tzinfo=datetime.UTC)


def orders(seed: int = 1, imported: bool = False) -> list[dict[str, Any]]:
    """Tenant 0 has two fifths of them. An import shuffles them, and makes all ObjectIds within two seconds."""
    chance = random.Random(seed)
    numbers = list(range(3000))
    if imported:
        chance.shuffle(numbers)
    return [
        {
            "_id": ObjectId(f"{int(START.timestamp()) + (place // 1500 if imported else 3600 * n):08x}{place:016x}"),
            "number": n,
            "tenant": 0 if chance.random() < 0.4 else chance.randint(1, 300),
            "status": chance.choice(["open", "paid", "sent", "lost"]),
            "created": START + datetime.timedelta(hours=n),
            "to": {"city": f"City{chance.randint(1, 400)}", "phone": f"+44 x{n}"},
            "tags": chance.sample("abcdefgh", chance.randint(1, 3)),
            "items": [{"sku": f"s{chance.randint(1, 500)}", "qty": chance.randint(1, 9)} for _ in range(1 + n % 2)],
            "note": f'Please leave parcel {chance.random()} at the "side" door, and ring twice',
        }
        for place, n in enumerate(numbers)
    ]
