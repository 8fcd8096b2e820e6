// Runs in the page, so it can't use anything outside its one function.

export interface Control {
  /** Its role or tag and its name, such as `tab "App"`. */
  readonly name: string;
  /** The part of the page that it's in. */
  readonly area: string;
  /** A point at which it can be clicked, in CSS pixels. */
  readonly x: number;
  readonly y: number;
}

export interface Survey {
  /** The controls that a user can see and reach. */
  readonly controls: readonly Control[];
  readonly faults: readonly string[];
}

/** Finds the controls of the page's top layer, those that are covered or that overflow, and a phone's sliced lines. */
export function survey(): Survey {
  const CONTROLS =
    'button, a[href], input, select, summary, [role=button], [role=tab], [role=slider], [role^=menuitem], [role=option]';
  // These lie over the page until the user closes them, so only their own controls count.
  const LAYERS = [
    '[role=menu], [role=listbox]:not([cmdk-list])',
    '[role=dialog]',
    '.phone-bar[data-open=top]',
    '.shell--phone > .column:has(.inspector:not([data-tab=overview]))',
    '.shell--phone > .column--raised',
    '.column--collapsed:not([data-panes=""])',
    '.shell--present .view-bar:is(:hover, :focus-within)',
  ];
  const AREAS = '.notices, .guide, .column__pane, .drawer, .time-bar, .view-bar, main, header';
  const layer = LAYERS.map((one) => [...document.querySelectorAll(one)].at(-1)).find(Boolean) ?? document.body;
  const nameOf = (element: Element): string => {
    const text = element.getAttribute('aria-label') ?? element.textContent.trim().slice(0, 40);
    return `${element.getAttribute('role') ?? element.localName}.${element.classList[0] ?? ''} "${text}"`;
  };
  const isStuck = (one: Element | null | undefined): boolean =>
    !!one && (getComputedStyle(one).position === 'sticky' || one.matches('.sheet-edge') || isStuck(one.parentElement));

  /** The part of a control that its ancestors don't clip, and whether scrolling or panning can reveal the rest. */
  function visiblePart(element: Element) {
    const box = element.getBoundingClientRect();
    const axes = [
      { from: box.left, to: box.right, scrolls: false, side: ['left', 'right', 'overflowX'] as const },
      { from: box.top, to: box.bottom, scrolls: false, side: ['top', 'bottom', 'overflowY'] as const },
    ];
    for (let outer = element.parentElement; outer; outer = outer.parentElement) {
      const [style, bounds] = [getComputedStyle(outer), outer.getBoundingClientRect()];
      for (const axis of axes) {
        const [start, end, overflow] = axis.side;
        if (style[overflow] === 'visible' || style.display === 'contents') continue;
        axis.scrolls ||= /auto|scroll/.test(style[overflow]) || outer.matches('.explore .react-flow');
        [axis.from, axis.to] = [Math.max(axis.from, bounds[start]), Math.min(axis.to, bounds[end])];
      }
      if (style.position === 'fixed') break;
    }
    const [x, y] = axes.map(({ from, to, scrolls }, index) => {
      const [start, end] = [Math.max(0, from), Math.min(to, index === 0 ? innerWidth : innerHeight)];
      return { start, size: end - start, scrolls, isCut: end - start < (index === 0 ? box.width : box.height) - 3 };
    });
    return { x: x!, y: y! };
  }

  const controls: Control[] = [];
  const faults: string[] = [];
  for (const element of layer.querySelectorAll<HTMLElement>(CONTROLS)) {
    const { width, height } = element.getBoundingClientRect();
    const isShown = element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    const isApart = element.closest('[inert], [aria-hidden=true], .skip, .visually-hidden, :disabled, [data-disabled]');
    if (!isShown || isApart || Math.min(width, height) < 4) continue;
    const { x, y } = visiblePart(element);
    if ([x, y].some(({ isCut, scrolls }) => isCut && !scrolls)) faults.push(`${nameOf(element)} is cut off`);
    if (element.matches('.button') && element.scrollWidth > element.clientWidth + 2)
      faults.push(`the text of ${nameOf(element)} overflows`);
    // A word in a sentence is as large as its text, and the picture's parts are as large as their number allows.
    if (element.matches('.shell--phone > :not(main) :is(.button, [role=tab])') && Math.min(width, height) < 23.5)
      faults.push(`${nameOf(element)} is too small for a finger`);
    if (x.isCut || y.isCut) continue;
    const hits = [0.5, 0.3, 0.7].map((share) => {
      const point = { x: x.start + x.size * share, y: y.start + y.size * share };
      const hit = document.elementFromPoint(point.x, point.y);
      return { point, hit, isOwn: element.contains(hit) || hit?.closest('label')?.control === element };
    });
    const own = hits.filter(({ isOwn }) => isOwn);
    const cover = hits.find(({ isOwn }) => !isOwn)?.hit;
    // A control may scroll under a heading that sticks.
    if (own.length < 2 && !(y.scrolls && isStuck(cover)))
      faults.push(`${nameOf(element)} is covered by ${cover && nameOf(cover)}`);
    if (own.length >= 2 && !element.matches('a'))
      controls.push({ name: nameOf(element), area: element.closest(AREAS)?.classList[0] ?? 'layer', ...own[0]!.point });
  }
  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth > innerWidth + 1 || scrollHeight > innerHeight + 1) faults.push('the page overflows the window');
  for (const box of document.querySelectorAll(
    '.guide__body, .rail__panel, .inspector, [role=dialog], .notice, .service, .disk',
  ))
    if (box.scrollWidth > box.clientWidth + 2) faults.push(`${nameOf(box)} overflows to the side`);
  const body = layer.querySelector('.shell--phone .guide__body');
  const [texts, range] = [document.createTreeWalker(body ?? new Text(), NodeFilter.SHOW_TEXT), document.createRange()];
  while (texts.nextNode()) {
    const owner = texts.currentNode.parentElement!;
    const isSeen = (x: number, y: number) => owner.closest('p, h2, li')?.contains(document.elementFromPoint(x, y));
    range.selectNode(texts.currentNode);
    for (const { x, top, bottom } of range.getClientRects())
      if (isSeen(x + 2, top + 4) !== isSeen(x + 2, bottom - 4)) faults.push(`a line of ${nameOf(owner)} is sliced`);
  }
  return { controls, faults };
}
