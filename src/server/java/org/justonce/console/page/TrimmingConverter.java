package org.justonce.console.page;

import jakarta.faces.component.UIComponent;
import jakarta.faces.context.FacesContext;
import jakarta.faces.convert.Converter;
import jakarta.faces.convert.FacesConverter;

/** Trims the input of every console text field, and converts blank input to null. */
@FacesConverter(forClass = String.class)
public class TrimmingConverter implements Converter<String> {

  @Override
  public String getAsObject(FacesContext faces, UIComponent field, String input) {
    return input == null || input.isBlank() ? null : input.strip();
  }

  @Override
  public String getAsString(FacesContext faces, UIComponent field, String text) {
    return text == null ? "" : text;
  }
}
