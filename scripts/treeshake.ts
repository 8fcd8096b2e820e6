/**
 * The modules of protocol, read-cluster, yaml and the simulation have no side effects, except the two that provide lazy
 * modules. So unused exports, such as a validator next to a type, can be dropped. Neither have the files that list a
 * feature's exports, so importing one name doesn't load the others.
 */
export const treeshake = {
  // These calls would keep unused code: of Radix, of @exodus/bytes and of React Flow, in that order.
  manualPureFunctions: ['__name', 'fromBase32wrap', 'import_react.memo'],
  moduleSideEffects: [
    { test: /\/src\/(protocol|read-cluster|yaml)\//, sideEffects: false },
    { test: /\/src\/simulation\/(?!.*\/(preload|every-version)\.ts$)/, sideEffects: false },
    { test: /\/src\/features\/\w+\/(logic|page)\/(\w+\/)?index\.ts$/, sideEffects: false },
  ],
};
