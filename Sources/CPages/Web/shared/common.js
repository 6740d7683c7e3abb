// Helpers of all pages. Every text from a cluster or a run is set as text, never as markup.

/** @type {(id: string) => any} */
const at = (id) => document.getElementById(id);

/**
 * An element. A property with a dash in its name is set as an attribute. Children that are false or undefined are left out.
 * @param {string} tag a tag and its classes, like `span.tag`
 * @param {Record<string, any>} properties
 * @param {...any} children
 * @returns {any}
 */
function make(tag, properties = {}, ...children) {
  const [name, ...classes] = tag.split(".");
  const element = document.createElement(name);
  if (classes.length) element.className = classes.join(" ");
  for (const [key, value] of Object.entries(properties)) {
    if (value === undefined) continue;
    if (key.startsWith("--")) element.style.setProperty(key, value);
    else if (key.includes("-")) element.setAttribute(key, value);
    else element[key] = value;
  }
  element.append(...children.flat().filter((child) => child !== false && child !== undefined));
  return element;
}

/** @type {(tag: string, attributes: Record<string, any>, text?: string) => SVGElement} */
function shape(tag, attributes, text = "") {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.textContent = text;
  return element;
}

/**
 * Replaces the children of an element. The keyboard's focus stays on the one with the same `data-key`.
 * @type {(element: Element, ...children: any[]) => void}
 */
function fill(element, ...children) {
  const key = element.contains(document.activeElement) && document.activeElement.getAttribute("data-key");
  element.replaceChildren(...children.flat().filter((child) => child !== false && child !== undefined));
  if (key) /** @type {any} */ (element.querySelector(`[data-key="${CSS.escape(key)}"]`))?.focus({ preventScroll: true });
}

/** @type {(number: number) => string} */
const figure = (number) => number.toLocaleString("en");

/** @type {(number: number, noun: string) => string} */
const count = (number, noun) => `${figure(number)} ${noun}${number === 1 ? "" : "s"}`;

/** @type {(bytes: number) => string} */
function size(bytes) {
  const units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"];
  const unit = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const value = bytes / 1024 ** unit;
  return `${unit && value < 10 ? value.toFixed(1) : Math.round(value)} ${units[unit]}`;
}

/**
 * `42s`, `3m05s`, `2h10m`, `5d03h`, as `muster status` writes times.
 * @type {(seconds: number) => string}
 */
function duration(seconds) {
  const whole = Math.max(1, Math.floor(seconds));
  const part = (unit, limit) => String(Math.floor(whole / unit) % limit).padStart(2, "0");
  if (whole < 60) return `${whole}s`;
  if (whole < 3600) return `${Math.floor(whole / 60)}m${part(1, 60)}s`;
  return whole < 86400 ? `${Math.floor(whole / 3600)}h${part(60, 60)}m` : `${Math.floor(whole / 86400)}d${part(3600, 24)}h`;
}

/** Orders texts with their numbers by value: n2 before n10. */
const natural = new Intl.Collator("en", { numeric: true }).compare;
