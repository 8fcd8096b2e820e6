/**
 * The same as `{ ...base, ...fields }`, for code that runs for every request. When a spread is followed by a new field,
 * the V8 of Node.js 20 gives each copy a hidden class of its own, which also slows down all code that reads the copy.
 */
export const withFields = <Base extends object, Fields extends object>(base: Base, fields: Fields): Base & Fields =>
  Object.assign({}, base, fields);
