// Makes elements. Strings become text nodes, so that users' text stays text.

export const byId = id => document.getElementById(id);

export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) {
      element.addEventListener(name.slice(2), value);
    } else if (value === true) {
      element.setAttribute(name, "");
    } else if (value !== false && value !== undefined && value !== null) {
      element.setAttribute(name, value);
    }
  }
  // one by one: a large value has more children than a call can have arguments
  for (const child of children.flat()) {
    if (child !== null && child !== undefined) element.append(child);
  }
  return element;
}

// Writes a text only if it has changed, which keeps selections and screen readers calm.
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

export function options(select, choices, chosen) {
  const same = select.options.length === choices.length
    && choices.every(([value, label], i) => select.options[i].value === value && select.options[i].text === label);
  if (!same) select.replaceChildren(...choices.map(([value, label]) => el("option", {value}, label)));
  if (select.value !== chosen) select.value = chosen;
}

let sayTimer;

// A short message that also screen readers hear.
export function say(text, isError = false) {
  const said = byId("said");
  said.textContent = text;
  said.classList.toggle("error", isError);
  said.classList.add("shown");
  clearTimeout(sayTimer);
  sayTimer = setTimeout(() => said.classList.remove("shown"), isError ? 9000 : 4000);
}
