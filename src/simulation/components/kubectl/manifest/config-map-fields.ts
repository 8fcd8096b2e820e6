import { encodeBase64 } from '../../../apimachinery/base64.ts';
import { hasRawBytes, joinBytes } from '../../../apimachinery/binary.ts';

type Fields = Partial<Record<'data' | 'binaryData', Record<string, string>>>;

/** Puts the values that are UTF-8 in `data`, and the others in `binaryData`. */
export function configMapFields(entries: readonly (readonly [string, string])[]): Fields {
  const values = entries.map(([key, value]) => [key, joinBytes(value)] as const);
  const text = values.filter(([, value]) => !hasRawBytes(value));
  const binary = values.filter(([, value]) => hasRawBytes(value)).map(([key, value]) => [key, encodeBase64(value)]);
  return {
    ...(text.length > 0 && { data: Object.fromEntries(text) }),
    ...(binary.length > 0 && { binaryData: Object.fromEntries(binary) }),
  };
}
