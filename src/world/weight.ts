/** Approximate memory overhead of an object, a field and a string. */
const OBJECT_BYTES = 40;
const FIELD_BYTES = 8;
const TEXT_BYTES = 16;

/** Estimates the memory that plain data uses. Assumes that nothing is shared, because the data came in a message. */
export function bytesOf(value: unknown): number {
  if (typeof value === 'string') return TEXT_BYTES + value.length;
  if (typeof value !== 'object' || value === null) return 0;
  let bytes = OBJECT_BYTES;
  for (const item of Object.values(value)) bytes += FIELD_BYTES + bytesOf(item);
  return bytes;
}
