// Links that a visitor sends to somebody, or to another device.

/**
 * Makes a button copy what `textOf` returns. The text also appears below the button, where the
 * visitor can read it, and copy it if the browser allows no clipboard.
 * @type {(button: HTMLElement, textOf: () => string | Promise<string>) => void}
 */
export function copyOnClick(button, textOf) {
  const label = button.textContent, field = document.createElement("textarea");
  Object.assign(field, {className: "copied", readOnly: true, ariaLabel: label});
  button.onclick = async () => {
    field.value = await textOf();
    button.parentElement.append(field);
    field.select();
    const isCopied = await navigator.clipboard?.writeText(field.value)
      .then(() => true, () => false);
    button.textContent = isCopied ? "Copied: paste it into a message" : "Copy this into a message";
  };
}

/**
 * Returns a message that challenges a friend to win a level in `moves` moves. `feat` is the level's
 * phrase for a win, such as "elected two leaders", and `levels` is the URL of the levels' page.
 */
export const challengeOf = ({id, feat}, moves, levels) =>
  `I ${feat} in ${moves} moves. Can you? ${new URL(`?beat=${id}:${moves}#${id}`, levels)}`;
