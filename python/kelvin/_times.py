"""Converts the times of a frame to seconds from 1970 on, and back. A zone is a name of the IANA database, or an offset such as +05:30."""

from __future__ import annotations

import contextlib
import datetime
import re
import zoneinfo
from typing import Any

import numpy as np

MINUTE, HOUR, DAY = 60, 3600, 86_400  # seconds

_UTC = datetime.timezone.utc
_EPOCH = datetime.datetime(1970, 1, 1, tzinfo=_UTC)
_FIRST, _END = -719_162 * DAY, 2_932_897 * DAY  # the years 1 and 10000, between which Python has dates
_OFFSET = re.compile(r"(?:UTC)?([-+])(\d\d):(\d\d)")
_ZONE_OF_DTYPE = re.compile(r"\w+\[\w+, (?:tz=)?(.+?)\](?:\[pyarrow\])?")


def zone_of(values: list[Any]) -> str:
    """The zone of a column's times: "" if they have none, and UTC if they have several, or one that can be named in no other way."""
    aware = [value for value in values if getattr(value, "tzinfo", None) is not None]
    if not aware:
        return ""
    names = {_name(tzinfo) for tzinfo in {id(value.tzinfo): value.tzinfo for value in aware}.values()}
    if len(names) == 1 and (name := names.pop()):
        return name
    offsets = {value.strftime("%z") for value in aware}
    offset = offsets.pop()
    return "UTC" if offsets or offset == "+0000" else f"{offset[:3]}:{offset[3:5]}"


def _name(tzinfo: datetime.tzinfo) -> str:
    """The name of a zone of zoneinfo, pytz or dateutil; "" if it has none."""
    name = str(getattr(tzinfo, "key", None) or getattr(tzinfo, "zone", None) or getattr(tzinfo, "_filename", ""))
    name = name.rpartition("zoneinfo/")[2]
    return name if _tzinfo(name) else ""


def zone_of_dtype(dtype: str) -> str:
    """The zone in the name of a dtype of pandas, which is all that earlier versions have stored; "" if it has none."""
    found = _ZONE_OF_DTYPE.fullmatch(dtype)
    return "" if not found else found[1] if _tzinfo(found[1]) else "UTC"


def _tzinfo(zone: str) -> datetime.tzinfo | None:
    if zone == "UTC":
        return _UTC
    if offset := _OFFSET.fullmatch(zone):
        return datetime.timezone(int(offset[1] + "1") * datetime.timedelta(hours=int(offset[2]), minutes=int(offset[3])))
    with contextlib.suppress(ValueError, OSError, zoneinfo.ZoneInfoNotFoundError):
        return zoneinfo.ZoneInfo(zone)
    return None


def _known(zone: str) -> datetime.tzinfo:
    if tzinfo := _tzinfo(zone or "UTC"):
        return tzinfo
    raise ValueError(f"time zone {zone!r} of the training's frame: not known on this machine: pip install tzdata")


def seconds(values: list[Any], zone: str, local: bool) -> list[float | None]:
    """The seconds of durations, or from 1970 on of dates and times, also given as ISO text. A time without a zone is in the given one.

    With local they are counted on the zone's clocks, where every day has 24 hours, and otherwise in UTC.
    """
    tzinfo = _known(zone)
    return [None if value is None else _seconds(value, tzinfo, local) for value in values]


def _seconds(value: Any, tzinfo: datetime.tzinfo, local: bool) -> float:
    if isinstance(value, str):
        value = datetime.datetime.fromisoformat(value)
    if isinstance(value, (np.datetime64, np.timedelta64)):
        value = value.astype(f"{value.dtype.kind}8[us]").item()
    if isinstance(value, datetime.timedelta):
        return value.total_seconds()
    if not isinstance(value, datetime.date):
        raise TypeError(f"{value!r} in a column of times: want a date, a datetime or a timedelta, as in the training")
    if not isinstance(value, datetime.datetime):
        value = datetime.datetime.combine(value, datetime.time())
    if value.tzinfo is None:
        # As a plain datetime, since a Timestamp of pandas raises for an hour that a zone skips or repeats.
        offset = None if local else tzinfo.utcoffset(datetime.datetime.combine(value.date(), value.time()))
        return float((value.replace(tzinfo=_UTC) - _EPOCH).total_seconds() - (offset.total_seconds() if offset else 0))
    return float(((value.astimezone(tzinfo).replace(tzinfo=_UTC) if local else value) - _EPOCH).total_seconds())


def unit_of(values: list[Any], zone: str, local: bool) -> int:
    """The largest of a day, an hour, a minute and a second in which all values are whole."""
    counts = seconds(values, zone, local)
    return next((unit for unit in (DAY, HOUR, MINUTE) if not any(count and count % unit for count in counts)), 1)


def durations(counts: np.ndarray) -> Any:
    """A Series of pandas from seconds [n]. It has microseconds, since nanoseconds end after 292 years."""
    import pandas

    whole = np.floor(counts)
    return pandas.Series(whole.astype("timedelta64[s]") + np.round(1e6 * (counts - whole)).astype("timedelta64[us]"))


def times(counts: np.ndarray, zone: str, local: bool) -> Any:
    """A Series of pandas from the results [n] of `seconds`, within the years 1 to 9999."""
    import pandas

    margin = DAY if zone and not local else 0  # for the zone's offset
    counts = np.where(counts >= _END - margin, _END - DAY - margin, np.maximum(counts, _FIRST + margin))
    series = pandas.Series(np.datetime64(0, "us") + durations(counts).to_numpy())
    if not zone:
        return series
    if local:
        return series.dt.tz_localize(_known(zone), ambiguous=np.ones(len(series), bool), nonexistent="shift_forward")
    return series.dt.tz_localize(_UTC).dt.tz_convert(_known(zone))
