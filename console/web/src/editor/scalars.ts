// Plain scalars as the server's YamlScalars reads them. The library's own YAML 1.1 schema differs from that: it has
// dates and base 60, and no 0o17.
import type {ScalarTag} from 'yaml';

const WHOLE = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i;
const FLOATING = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i;
const NOT_FINITE = /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/;
const TRUE = /^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/;
const FALSE = /^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/;
const LONGEST_NUMBER = 400;

/** A bigint only where a number would lose digits. Undefined if the text is not a number. */
function numberOf(text: string): number | bigint | undefined {
  if (!/^[-+.\d]/.test(text) || text.length > LONGEST_NUMBER) {
    return undefined;
  }
  const digits = text.replaceAll('_', '');
  const [, sign, magnitude] = WHOLE.exec(digits) ?? [];
  if (magnitude) {
    const whole = BigInt(magnitude.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
    if (BigInt.asIntN(64, whole) === whole) {
      return Number.isSafeInteger(Number(whole)) ? Number(whole) : whole;
    }
  }
  return FLOATING.test(digits) ? Number(digits) : NOT_FINITE.test(text) ? NaN : undefined;
}

function tag(name: string, types: string[], read: (text: string) => unknown): ScalarTag {
  return {
    tag: `tag:yaml.org,2002:${name}`,
    default: true,
    identify: value => types.includes(value === null ? 'null' : typeof value),
    // The library only calls test(), and one function both recognizes and reads the scalar.
    test: {test: (text: string) => read(text) !== undefined} as RegExp,
    resolve(text, onError) {
      const value = read(text);
      if (typeof value === 'number' && !Number.isFinite(value)) {
        onError(`Expected a finite number or a quoted string instead of ${text}`);
      }
      return value;
    },
    stringify: ({value}) => String(value),
  };
}

export const SCALARS: ScalarTag[] = [
  tag('null', ['null'], text => /^(|~|null|Null|NULL)$/.test(text) ? null : undefined),
  tag('bool', ['boolean'], text => TRUE.test(text) || (FALSE.test(text) ? false : undefined)),
  tag('int', ['number', 'bigint'], numberOf),
  tag('float', [], numberOf),
];
