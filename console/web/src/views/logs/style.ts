// Select Graphic Rendition (ECMA-48, 8.3.117). A program chooses its colors for one background, so each is reduced to
// its hue, which the theme shows in a readable shade.

export interface Style {
  color?: string;
  background?: string;
  bold?: boolean;
  faint?: boolean;
  italic?: boolean;
  underline?: boolean;
  inverse?: boolean;
  strike?: boolean;
}

/** Indexed by the bits red (1), green (2) and blue (4). */
const HUES = ['gray', 'red', 'green', 'yellow', 'blue', 'magenta', 'cyan', 'white'];

const ATTRIBUTES: Record<number, Style> = {
  1: {bold: true}, 2: {faint: true}, 3: {italic: true}, 4: {underline: true}, 7: {inverse: true}, 9: {strike: true},
  22: {bold: false, faint: false}, 23: {italic: false}, 24: {underline: false}, 27: {inverse: false},
  29: {strike: false}, 39: {color: undefined}, 49: {background: undefined},
};

/** What a color code sets, by its tens. The color of underlines (58) is read, but not shown. */
const LAYERS: Record<number, 'color' | 'background'> = {3: 'color', 4: 'background', 9: 'color', 10: 'background'};

/** The style after a sequence with these parameters, such as "1;31". Unknown ones are ignored. */
export function restyled(before: Style, parameters: string): Style {
  let style = {...before};
  const rest = parameters.split(';');
  for (let next = rest.shift(); next !== undefined; next = rest.shift()) {
    const [code = 0, ...details] = next.split(':').map(Number);
    const layer = LAYERS[Math.floor(code / 10)];
    const hue = [38, 48, 58].includes(code)
      ? extendedHue(details.length > 0 ? details : rest.splice(0, Number(rest[0]) === 5 ? 2 : 4).map(Number))
      : HUES[code % 10];
    if (layer && hue) {
      style[layer] = hue;
    } else {
      style = code === 0 ? {} : {...style, ...ATTRIBUTES[next === '4:0' ? 24 : code]};
    }
  }
  return style;
}

/** Mode 2 has red, green and blue. Mode 5 has an index into 16 basic colors, a cube of 6×6×6, and 24 grays. */
function extendedHue([mode, ...values]: number[]): string | undefined {
  const [index = 0] = values;
  if (mode !== 5) {
    return mode === 2 ? hueOf(values.slice(-3)) : undefined;
  }
  if (index < 16) {
    return HUES[index % 8];
  }
  return hueOf([36, 6, 1].map(step => index < 232 ? Math.floor((index - 16) / step) % 6 * 51 : (index - 231) * 10));
}

function hueOf(channels: number[]): string | undefined {
  const [least, most] = [Math.min(...channels), Math.max(...channels)];
  if (most - least < 32) {
    return most < 192 ? 'gray' : 'white';
  }
  return HUES[channels.reduce((bits, value, index) => bits | Number(2 * value > least + most) << index, 0)];
}

/** The classes of logs.css; "" for plain text. */
export function classesOf({color, background, inverse, ...attributes}: Style): string {
  const [front, back] = inverse ? [background, color ?? 'white'] : [color, background];
  return [front, back && `on-${back}`, ...Object.entries(attributes).map(([name, isSet]) => isSet && name)]
    .filter(Boolean).map(name => `sgr-${name}`).join(' ');
}
