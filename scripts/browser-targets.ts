/** The oldest browsers that docs/INSTALL.md names, as Vite's `build.target`. It lowers syntax, and adds no polyfills. */
export const browserTargets: string[] = ['chrome111', 'edge111', 'firefox121', 'safari16.4', 'ios16.4'];
