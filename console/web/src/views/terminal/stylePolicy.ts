/**
 * xterm styles its elements in two ways that the content security policy blocks: style elements without the nonce,
 * and style attributes. It has no option for either, and uses the global document for both in spite of its
 * `documentOverride`. So that document adapts the elements that it creates, until the returned function is called.
 */
export function allowStyles(): () => void {
  const nonce = document.querySelector<HTMLMetaElement>('meta[name=style-nonce]')?.content;
  const create = document.createElement.bind(document);
  Object.assign(document, {
    createElement: (tag: string, options?: ElementCreationOptions): HTMLElement =>
      Object.assign(create(tag, options), tag === 'style' && {nonce}, tag === 'span' && {setAttribute}),
  });
  return () => void Reflect.deleteProperty(document, 'createElement');
}

function setAttribute(this: HTMLElement, name: string, value: string): void {
  if (name === 'style') {
    this.style.cssText = value;
  } else {
    Element.prototype.setAttribute.call(this, name, value);
  }
}
