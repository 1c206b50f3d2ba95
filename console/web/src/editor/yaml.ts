import {Scalar, isCollection, parseAllDocuments, stringify, visit, type Document, type LineCounter, type Pair} from 'yaml';
import {SCALARS} from './scalars';

const SCHEMA = {schema: 'failsafe', customTags: SCALARS, resolveKnownTags: false};
const FIRST_KEYS = ['apiVersion', 'kind', 'name', 'namespace', 'metadata'];

/** Strings that any reader of YAML 1.1 would take for something else are quoted. Long lines are not folded. */
export function toYaml(value: unknown): string {
  return stringify(value, quoteBlank, {
    ...SCHEMA, compat: 'yaml-1.1', lineWidth: 0, blockQuote: 'literal', indentSeq: false, aliasDuplicateObjects: false,
    sortMapEntries: (one, other) => rank(one) < rank(other) ? -1 : 1,
  });
}

/** Keys are sorted so that equal objects have equal texts. Those that identify an object come first. */
function rank({key}: Pair): string {
  const index = FIRST_KEYS.indexOf(String(key));
  return index < 0 ? `~${String(key)}` : String(index);
}

/** As a block scalar, a string of only white space would lose its spaces. */
function quoteBlank(_key: unknown, value: unknown): unknown {
  return typeof value === 'string' && !value.trim()
    ? Object.assign(new Scalar(value), {type: Scalar.QUOTE_DOUBLE})
    : value;
}

export class InvalidYaml extends Error {
  constructor(message: string, readonly line: number) {
    super(`Invalid YAML: ${message}.`);
  }
}

export function documentsOf(text: string, lineCounter?: LineCounter): Document.Parsed[] {
  return parseAllDocuments(text, {...SCHEMA, merge: true, lineCounter});
}

/** The documents of a text, without the empty ones. Throws an error that names the line and column. */
export function fromYaml(text: string): unknown[] {
  return documentsOf(text).map(document => {
    const [error] = document.errors;
    if (error) {
      // The other lines of the message are an excerpt of the text.
      throw new InvalidYaml(error.message.replace(/:?\n[^]*/, ''), error.linePos?.[0].line || 1);
    }
    visit(document, {
      Alias(_key, alias, ancestors) {
        if (ancestors.some(node => isCollection(node) && node.anchor === alias.source)) {
          throw new Error(`Invalid YAML: the anchor ${alias.source} contains itself.`);
        }
      },
    });
    return document.toJS() as unknown;
  }).filter(value => value !== null);
}

/** Like JSON.parse, but an integer that a number cannot hold exactly becomes a bigint. */
export function fromJson(text: string): unknown {
  return /[:,[]\s*-?\d{16}/.test(text) ? fromYaml(text)[0] : JSON.parse(text);
}

/** Like JSON.stringify, but it also writes bigints. */
export function toJson(value: unknown): string {
  if (Array.isArray(value)) {
    return `[${value.map(toJson).join()}]`;
  }
  if (isMapping(value)) {
    const members = Object.entries(value).filter(([, member]) => member !== undefined);
    return `{${members.map(([key, member]) => `${JSON.stringify(key)}:${toJson(member)}`).join()}}`;
  }
  return typeof value === 'bigint' ? String(value) : JSON.stringify(value ?? null);
}

export function isMapping(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
