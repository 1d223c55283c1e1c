"""CRC32C (RFC 3720): that of the package crc32c or google-crc32c if one is installed, otherwise in Python."""

import os
from collections.abc import Callable
from contextlib import suppress
from importlib import import_module


def _table_entry(value: int) -> int:
    for _ in range(8):
        value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
    return value


_TABLE = [_table_entry(byte) for byte in range(256)]
#: Between these lengths in bytes, 32 operations on one large integer are faster than a table and than folding.
_SHORT, _LONG = 48, 512
#: From this length on, it is faster to fold blocks first, since that shifts nothing.
_HUGE, _BLOCK = 256 << 10, 512


def _parity_masks() -> list[int]:
    """Returns for each bit of the remainder, highest first, the bits of a big-endian message whose parity it is."""
    remainders = [_TABLE[1 << bit] for bit in range(8)]
    for place in range(8 * (_LONG - 1)):
        remainders.append(_TABLE[remainders[place] & 0xFF] ^ remainders[place] >> 8)
    digits = "".join(f"{each:032b}" for each in reversed(remainders))
    return [int(digits[bit::32], 2) for bit in range(32)]


_MASKS = _parity_masks()
#: The process for each huge checksum that a thread is computing. A forked child ignores those of its parent.
_computing: list[int] = []


def would_compete(length: int) -> bool:
    """Tells whether a huge checksum would share the interpreter with another. Many at once stop their threads for long."""
    return length >= _HUGE and os.getpid() in _computing


def in_python(data: bytes) -> int:
    """Returns the checksum without a native library."""
    crc, length = 0xFFFFFFFF, len(data)
    if length < _SHORT:
        for byte in data:
            crc = _TABLE[crc & 0xFF ^ byte] ^ crc >> 8
        return crc ^ 0xFFFFFFFF
    if length >= _HUGE:
        _computing.append(os.getpid())
        try:
            rest = _fold_blocks(data, crc)
            message = int.from_bytes(_fold(int.from_bytes(rest, "little"), len(rest)), "big")
        finally:
            _computing.remove(os.getpid())
    elif length > _LONG:
        message = int.from_bytes(_fold(int.from_bytes(data, "little") ^ crc, length), "big")
    else:
        message = int.from_bytes(data, "big") ^ crc << 8 * (length - 4)
    crc = 0
    for mask in _MASKS:
        crc += crc + ((message & mask).bit_count() & 1)
    return crc ^ 0xFFFFFFFF


def _fold(message: int, length: int) -> bytes:
    """Returns 209 bytes with the same remainder as the message, using a few operations on large integers.

    x^209 + x^144 + x^54 + x^39 + x^14 + 1 is a multiple of the CRC's polynomial, and stays one if all exponents are multiplied
    by a power of two. Adding it cancels the start of the message, which is in the lowest bits.
    """
    while length > 209:
        scale = 1 << ((length - 1) // 209).bit_length() - 1
        cancelled = min(65 * scale, length - 209 * scale)
        start = message & (1 << 8 * cancelled) - 1
        message >>= 8 * cancelled
        for distance in (65, 155, 170, 195, 209):
            message ^= start << 8 * (distance * scale - cancelled)
        length -= cancelled
    return message.to_bytes(length, "little")


def _fold_blocks(data: bytes, initial: int) -> bytes:
    """Does what `_fold` does with blocks in place of bytes. Returns 209 blocks, and the bytes after the last whole block."""
    end = len(data) - len(data) % _BLOCK
    blocks = [int.from_bytes(data[at : at + _BLOCK], "little") for at in range(0, end, _BLOCK)]
    blocks[0] ^= initial
    for at in range(len(blocks) - 209):
        start, blocks[at] = blocks[at], 0
        blocks[at + 65] ^= start
        blocks[at + 155] ^= start
        blocks[at + 170] ^= start
        blocks[at + 195] ^= start
        blocks[at + 209] ^= start
    return b"".join([each.to_bytes(_BLOCK, "little") for each in blocks[-209:]]) + data[end:]


def _fastest() -> Callable[[bytes], int]:
    for module, function in (("crc32c", "crc32c"), ("google_crc32c.cext", "value")):
        with suppress(ImportError, AttributeError):
            native: Callable[[bytes], int] = getattr(import_module(module), function)
            return native
    return in_python


crc32c = _fastest()
