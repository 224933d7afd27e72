/** Whether `leme console --endpoints` serves this page for a store, rather than a gateway. */
export const BARE_STORE =
  typeof document !== "undefined" && document.body.dataset.backend === "store";

/** What serves the page, as the subject of a sentence. */
export const SERVER = BARE_STORE ? "The command leme console" : "The gateway";
