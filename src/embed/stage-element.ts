import { asks, frameAddress, type FrameWord } from './frame.ts';
import { slideKeyCodes, slideKeyEvent } from './slide-keys.ts';
import type { StageAsks } from './stage.ts';

/** Servers render pages too, and know no elements: there the import does nothing. */
const Element = globalThis.HTMLElement ?? (class {} as typeof HTMLElement);

/** The folder that a `<script src>` came from, where the page stands too; '' after an import. */
function home(): string {
  const script = globalThis.document?.currentScript;
  return script && 'src' in script ? script.src.replace(/[^/]*(?:[?#].*)?$/s, '') : '';
}
const ownHome = home();

const looks = `
:host { display: block; width: var(--own-width, 100%); max-width: 100%; height: var(--own-height, 520px); }
:host([hidden]) { display: none; }
iframe { display: block; width: 100%; height: 100%; border: 0; }`;

/** A stage in somebody's page: a frame with Kubeglass in it, and what that tells as events. Frames out of sight are loaded when they come near. */
export class StageElement extends Element {
  static readonly observedAttributes = ['page', 'title', 'width', 'height', ...asks];
  private readonly sheet = new CSSStyleSheet();
  private readonly root = this.attachShadow({ mode: 'open' });
  private frame: HTMLIFrameElement | undefined;
  private isAsked = false;

  constructor() {
    super();
    // Styles of this sort are allowed by the strictest policy.
    this.root.adoptedStyleSheets = [this.sheet];
  }

  connectedCallback(): void {
    window.addEventListener('message', this.hear);
    this.draw();
  }

  disconnectedCallback(): void {
    window.removeEventListener('message', this.hear);
  }

  /** Several attributes that change at once make one new frame. */
  attributeChangedCallback(): void {
    if (this.isAsked || !this.isConnected) return;
    this.isAsked = true;
    queueMicrotask(() => {
      this.isAsked = false;
      if (this.isConnected) this.draw();
    });
  }

  private draw(): void {
    this.sheet.replaceSync(`${looks}:host { ${this.size('width')} ${this.size('height')} }`);
    const page = this.getAttribute('page') ?? ownHome;
    if (page === '') return this.refuse();
    const source = frameAddress(new URL(page, document.baseURI).href, this.asked());
    const title = this.title || 'Kubeglass';
    if (this.frame?.src === source) return void (this.frame.title = title);
    this.frame = Object.assign(document.createElement('iframe'), { title, loading: 'lazy', allow: 'fullscreen' });
    this.frame.src = source;
    this.root.replaceChildren(this.frame);
  }

  /** `width="800"` as of an image. What is no size is as if it were not there. */
  private size(name: 'width' | 'height'): string {
    const wanted = (this.getAttribute(name) ?? '').replace(/^\d+$/, '$&px');
    return CSS.supports(name, wanted) ? `--own-${name}: ${wanted};` : '';
  }

  private asked(): Partial<StageAsks> {
    return Object.fromEntries(asks.map((name) => [name, this.getAttribute(name) ?? '']));
  }

  private refuse(): void {
    this.frame = undefined;
    this.root.textContent = '<kubeglass-stage> needs page="…": the address where Kubeglass is served.';
  }

  private readonly hear = ({ source, data }: MessageEvent<FrameWord | null>): void => {
    if (!this.frame || source !== this.frame.contentWindow || typeof data !== 'object') return;
    if (data?.kubeglass === 'key' && slideKeyCodes.has(data.detail)) this.dispatchEvent(slideKeyEvent(data.detail));
    if (data?.kubeglass === 'ready' || data?.kubeglass === 'lesson')
      this.dispatchEvent(new CustomEvent(data.kubeglass, { detail: data.detail }));
  };
}

for (const name of ['page', ...asks])
  if (name !== 'lang')
    Object.defineProperty(StageElement.prototype, name, {
      get(this: StageElement) {
        return this.getAttribute(name) ?? '';
      },
      set(this: StageElement, value: string) {
        this.setAttribute(name, value);
      },
    });
