// A lesson carries its images in its own text, one per line: `[NAME]: data:image/png;base64,…`. Whatever stores or
// sends the text, such as a draft or a link, therefore has the images too.

/** The most that the images of one file can have together, in bytes. */
export const MAX_IMAGE_BYTES = 512 * 1_024;
/** The largest file with images, in bytes. A draft of this size still fits in the browser's storage. */
export const MAX_FILE_BYTES = 1_000_000;

/** Data URLs by file name. They must only be shown in `<img>`, where an SVG can't run scripts or load anything. */
export type Images = Readonly<Record<string, string>>;

export const IMAGE_FILE = /\.(png|jpe?g|gif|webp|svg)$/i;
const IMAGE_LINE = /^\[([^\]]+\.\w+)\]: (data:image\/(?:png|jpeg|gif|webp|svg\+xml);base64,[\w+/=]+)\s*$/;

/** Separates a file's images from its text, whose lines keep their numbers. */
export function splitImages(source: string): { readonly text: string; readonly images: Images } {
  if (!source.includes(']: data:image/')) return { text: source, images: {} };
  const lines = source.split('\n');
  const matches = lines.map((line) => IMAGE_LINE.exec(line));
  const lastText = lines.findLastIndex((line, at) => !matches[at] && line.trim() !== '');
  const end = matches.findIndex((match, at) => match && at > lastText);
  return {
    text: (end < 0 ? lines : lines.slice(0, end)).map((line, at) => (matches[at] ? '' : line)).join('\n'),
    images: Object.fromEntries(matches.flatMap((match) => (match ? [[match[1]!, match[2]!]] : []))),
  };
}

/** Reverses `splitImages`. */
export function joinImages(text: string, images: Images): string {
  const lines = Object.entries(images).map(([name, url]) => `[${name}]: ${url}\n`);
  return lines.length === 0 ? text : `${text}\n${lines.join('')}`;
}

/** The size of the files behind some images. */
export const bytesOf = (images: Images): number =>
  Object.values(images).reduce((sum, url) => sum + Math.floor((url.replace(/^.*,|=+$/g, '').length * 3) / 4), 0);

/** The name of the image at an address in Markdown: `./a%20b.png` is `a b.png`. */
export function imageNameOf(address: string): string {
  try {
    return decodeURIComponent(address).replace(/^\.\//, '').normalize();
  } catch {
    return address;
  }
}

/** The data URL of an image that the lesson carries, either under this name or as the address itself. */
export const imageUrlOf = (name: string, images: Images): string | undefined =>
  name.startsWith('data:image/') ? name : Object.hasOwn(images, name) ? images[name] : undefined;
