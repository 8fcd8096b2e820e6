import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';

/** The data isn't protobuf, or is truncated. */
export class MalformedProtobuf extends Error {
  override name = 'MalformedProtobuf';
}

/** A field in wire format. Its value is a number for varint and fixed-width types, and bytes otherwise. */
type WireField = readonly [number: number, value: number | Uint8Array];

/** Signed, as int32 and int64 are; exact up to 2^53. */
const varint = (reader: BinaryReader): number => Number(reader.int64());

function readValue(reader: BinaryReader, wireType: WireType): number | Uint8Array {
  if (wireType === WireType.Varint) return varint(reader);
  if (wireType === WireType.Bit64) return reader.double();
  if (wireType === WireType.LengthDelimited) return reader.bytes();
  if (wireType === WireType.Bit32) return reader.sfixed32();
  throw new MalformedProtobuf(`proto: illegal wireType ${wireType}`);
}

/** The fields of a message in their order. Throws MalformedProtobuf, with Go's messages. */
export function* wireFields(bytes: Uint8Array): Generator<WireField> {
  const reader = new BinaryReader(bytes);
  try {
    while (reader.pos < reader.len) {
      const key = varint(reader);
      yield [Math.floor(key / 8), readValue(reader, key % 8)];
    }
  } catch (error) {
    if (error instanceof MalformedProtobuf) throw error;
    throw new MalformedProtobuf(error instanceof RangeError ? 'unexpected EOF' : 'proto: integer overflow');
  }
}
