/** Bytes as a string with one character per byte, as atob returns them. Such strings sort as the store's keys do. */
export type Bytes = string;

const ESCAPED = /\\|[\p{C}\p{Zl}\p{Zp}]/gu;
const HEX_LINE_BYTES = 16;

export function fromText(text: string): Bytes {
  return Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join('');
}

/** Undefined for invalid UTF-8. */
export function decodeUtf8(bytes: Bytes): string | undefined {
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true})
      .decode(Uint8Array.from(bytes, character => character.charCodeAt(0)));
  } catch {
    return undefined;
  }
}

/** Undefined for binary data: invalid UTF-8, or control characters other than white space. */
export function toText(bytes: Bytes): string | undefined {
  const text = decodeUtf8(bytes);
  return text === undefined || /[^\P{Cc}\t\n\r]/u.test(text) ? undefined : text;
}

function hex(byte: string): string {
  return byte.charCodeAt(0).toString(16).padStart(2, '0');
}

/** A key as it is shown, typed and linked: bytes that are not printable text are written as \xNN. */
export function escapeKey(key: Bytes): string {
  const escape = (bytes: Bytes): string => bytes === '\\' ? '\\\\' : [...bytes].map(byte => `\\x${hex(byte)}`).join('');
  return decodeUtf8(key)?.replace(ESCAPED, character => escape(fromText(character)))
    ?? key.replace(/\\|[^ -~]/g, escape);
}

export function unescapeKey(text: string): Bytes {
  return fromText(text).replace(/\\(\\|x[0-9a-fA-F]{2})/g,
    (_, code: string) => code === '\\' ? code : String.fromCharCode(parseInt(code.slice(1), 16)));
}

function hexLines(bytes: Bytes): Bytes[] {
  return bytes.match(new RegExp(`[^]{1,${HEX_LINE_BYTES}}`, 'g')) ?? [];
}

export function toHex(bytes: Bytes): string {
  return hexLines(bytes).map(line => [...line].map(hex).join(' ')).join('\n');
}

export function fromHex(text: string): Bytes {
  const digits = text.replace(/\s/g, '');
  if (digits.length % 2 || /[^0-9a-f]/i.test(digits)) {
    throw new Error('The value is not hexadecimal. Write two digits for each byte, such as 0a ff.');
  }
  return digits.replace(/../g, pair => String.fromCharCode(parseInt(pair, 16)));
}

/** Offsets, bytes and their ASCII characters, as hexdump -C prints them. */
export function hexDump(bytes: Bytes): string {
  return hexLines(bytes).map((line, index) => [
    (index * HEX_LINE_BYTES).toString(16).padStart(6, '0'),
    toHex(line).padEnd(3 * HEX_LINE_BYTES - 1),
    `${line.replace(/[^ -~]/g, '.')}\n`,
  ].join('  ')).join('');
}
