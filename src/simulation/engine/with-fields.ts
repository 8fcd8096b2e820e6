/**
 * The same as `{ ...base, ...fields }`, for code that runs for every request. When a spread is followed by a new field,
 * some versions of V8 give each copy its own hidden class, which also slows down all code that reads the copy.
 */
export const withFields = <Base extends object, Fields extends object>(base: Base, fields: Fields): Base & Fields =>
  Object.assign({}, base, fields);
