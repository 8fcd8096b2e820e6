import type { Page } from 'playwright-core';

/** The visible text in `selector` that is smaller than `min` CSS pixels on the screen, with its size. */
export const textUnder = (page: Page, min: number, selector = '#stage'): Promise<string[]> =>
  page.locator(selector).evaluate((root, px) => {
    const scaleOf = (element: Element | null): number => {
      if (!element) return 1;
      const { transform, scale, zoom } = getComputedStyle(element);
      const { a, b } = new DOMMatrix(transform);
      // A pod that is appearing or disappearing is scaled only for a moment.
      const own = element.getAnimations().length > 0 ? 1 : Math.hypot(a, b) * (parseFloat(scale) || 1);
      return own * (parseFloat(zoom) || 1) * scaleOf(element.parentElement);
    };
    const texts = [...root.querySelectorAll('*')].flatMap((element) => {
      const own = [...element.childNodes].filter((child) => child instanceof Text).map((child) => child.data);
      const text = (element.getAttribute('data-text') ?? own.join('')).trim();
      const isHidden = element.closest('.visually-hidden, .xterm-accessibility, .xterm-helpers');
      if (text === '' || isHidden || !element.checkVisibility({ visibilityProperty: true })) return [];
      return [{ text, size: parseFloat(getComputedStyle(element).fontSize) * scaleOf(element) }];
    });
    if (texts.length < 20) throw new Error('There is hardly any text.');
    return texts.filter(({ size }) => size < px - 0.01).map(({ text, size }) => `${text}: ${size} px`);
  }, min);
