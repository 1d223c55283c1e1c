// @ts-check
// What this tab keeps across a reload. Browsers that block cookies refuse this storage, and then nothing is kept.

/** @type {<T>(use: (storage: Storage) => T) => T | null} */
const withStorage = use => {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
};

/** @type {(name: string) => string | null} */
export const recall = name => withStorage(storage => storage.getItem(`ftqueue-${name}`));

/** Keeps a text; null removes it. @type {(name: string, text: string | null) => void} */
export const keep = (name, text) => {
  withStorage(storage => text === null ? storage.removeItem(`ftqueue-${name}`) : storage.setItem(`ftqueue-${name}`, text));
};

export const forgetAll = () => withStorage(storage => storage.clear());
