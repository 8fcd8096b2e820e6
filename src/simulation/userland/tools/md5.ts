/** The integer part of |sin i| · 2³² for i from 1 to 64, as eight hex digits each. Source: RFC 1321, 3.4. */
const sines =
  'd76aa478e8c7b756242070dbc1bdceeef57c0faf4787c62aa8304613fd469501698098d88b44f7afffff5bb1895cd7be6b901122fd987193a679438e49b40821' +
  'f61e2562c040b340265e5a51e9b6c7aad62f105d02441453d8a1e681e7d3fbc821e1cde6c33707d6f4d50d87455a14eda9e3e905fcefa3f8676f02d98d2a4c8a' +
  'fffa39428771f6816d9d6122fde5380ca4beea444bdecfa9f6bb4b60bebfbc70289b7ec6eaa127fad4ef308504881d05d9d4d039e6db99e51fa27cf8c4ac5665' +
  'f4292244432aff97ab9423a7fc93a039655b59c38f0ccc92ffeff47d85845dd16fa87e4ffe2ce6e0a30143144e0811a1f7537e82bd3af2352ad7d2bbeb86d391';
const turns = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];

/** Returns the MD5 digest of a string with one byte per character, as 32 hex digits. Source: RFC 1321. */
export function md5(bytes: string): string {
  const padded = `${bytes}\x80${'\0'.repeat((119 - (bytes.length % 64)) % 64)}`;
  const words = Array.from({ length: padded.length / 4 }, (_, i) =>
    [3, 2, 1, 0].reduce((word, at) => (word << 8) | padded.charCodeAt(i * 4 + at), 0),
  );
  words.push((bytes.length << 3) | 0, Math.floor(bytes.length / 0x20000000));
  let state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476];
  for (let from = 0; from < words.length; from += 16) {
    let [a, b, c, d] = state;
    for (let i = 0; i < 64; i++) {
      const round = i >> 4;
      const mixed = [(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)][round];
      const word = words[from + ([i, 5 * i + 1, 3 * i + 5, 7 * i][round] & 15)];
      const sum = (a + mixed + word + parseInt(sines.slice(i * 8, i * 8 + 8), 16)) | 0;
      const by = turns[round * 4 + (i & 3)];
      [a, d, c, b] = [d, c, b, (b + ((sum << by) | (sum >>> (32 - by)))) | 0];
    }
    state = [state[0] + a, state[1] + b, state[2] + c, state[3] + d];
  }
  return state
    .flatMap((word) => [0, 8, 16, 24].map((by) => ((word >>> by) & 255).toString(16).padStart(2, '0')))
    .join('');
}
