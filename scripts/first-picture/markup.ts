import { fluidStyle, type Axis } from './fluid.ts';
import type { Part } from './snapshot.ts';

const escape = (text: string): string => text.replace(/[&<"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
const shapeOf = ({ children }: Part): string =>
  children.map((child) => (typeof child === 'string' ? '#' : child.tag)).join();

/** Writes snapshots as HTML. Inline styles become classes, because the Content Security Policy allows no others. */
export class Markup {
  private readonly classes = new Map<string, string>();

  /** The rules for everything written so far. */
  get css(): string {
    return [...this.classes].map(([declarations, name]) => `#first-picture .${name}{${declarations}}`).join('');
  }

  /** One tree for both languages. Where they differ, it has both versions, and `data-only` names their language. */
  write(en: Part | string, ko: Part | string, axes: readonly Axis[], only = ''): string {
    if (typeof en === 'string') {
      const other = ko as string;
      return en === other
        ? escape(en)
        : `<bdi data-only="en">${escape(en)}</bdi><bdi data-only="ko">${escape(other)}</bdi>`;
    }
    const other = ko as Part;
    const attributes = this.attributesOf(en, axes);
    if (attributes !== this.attributesOf(other, axes) || shapeOf(en) !== shapeOf(other))
      return this.write(en, en, axes, ' data-only="en"') + this.write(other, other, axes, ' data-only="ko"');
    const children = en.children.map((child, index) => this.write(child, other.children[index]!, axes));
    if (/^(path|circle|rect)$/.test(en.tag)) return `<${en.tag}${attributes}${only}/>`;
    return `<${en.tag}${attributes}${only}>${children.join('')}</${en.tag}>`;
  }

  private attributesOf(part: Part, axes: readonly Axis[]): string {
    const attributes = { ...part.attributes };
    const declarations = fluidStyle(part, axes).join(';');
    if (declarations !== '') {
      if (!this.classes.has(declarations)) this.classes.set(declarations, `_${this.classes.size}`);
      attributes['class'] = `${attributes['class'] ?? ''} ${this.classes.get(declarations)}`.trim();
    }
    return Object.entries(attributes)
      .map(([name, value]) => ` ${name}="${escape(value)}"`)
      .join('');
  }
}
