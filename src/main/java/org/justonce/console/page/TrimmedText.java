package org.justonce.console.page;

import jakarta.faces.component.UIComponent;
import jakarta.faces.context.FacesContext;
import jakarta.faces.convert.Converter;
import jakarta.faces.convert.FacesConverter;

/** Ignores blanks around whatever is typed or pasted into a field of the console. */
@FacesConverter(forClass = String.class)
public class TrimmedText implements Converter<String> {

  @Override
  public String getAsObject(FacesContext faces, UIComponent field, String typed) {
    return typed == null || typed.isBlank() ? null : typed.strip();
  }

  @Override
  public String getAsString(FacesContext faces, UIComponent field, String text) {
    return text == null ? "" : text;
  }
}
