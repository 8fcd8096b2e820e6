/** The part of jsdom that tests and the build use directly. The package has no types of its own. */
declare module 'jsdom' {
  export class JSDOM {
    constructor(
      source: string,
      options?: { readonly url?: string; readonly contentType?: string; readonly pretendToBeVisual?: boolean },
    );
    readonly window: Window;
  }
}
